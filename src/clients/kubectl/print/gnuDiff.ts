import type { Change } from '../../../engine/shell/text/lineChanges.ts';
import { lineChanges } from '../../../engine/shell/text/lineChanges.ts';

type Lines = readonly string[];

const CONTEXT = 3;

/**
 * Returns the hunks of `diff -u` between two texts that end with a line feed, without the file
 * names; '' when they are equal.
 * Models: GNU diffutils
 */
export function gnuDiff(old: string, now: string): string {
  const [a, b] = [old, now].map((t) => (t === '' ? [] : t.replace(/\n$/, '').split('\n')));
  return hunksOf(lineChanges(a!, b!))
    .map((h) => hunkText(h, a!, b!))
    .join('');
}

/** Groups changes whose context touches into one hunk. */
function hunksOf(changes: readonly Change[]): readonly (readonly Change[])[] {
  const out: Change[][] = [];
  for (const c of changes) {
    const last = out.at(-1);
    if (last && c.a1 - last.at(-1)!.a2 <= 2 * CONTEXT) last.push(c);
    else out.push([c]);
  }
  return out;
}

function hunkText(hunk: readonly Change[], a: Lines, b: Lines): string {
  const before = Math.min(CONTEXT, hunk[0]!.a1);
  const last = hunk.at(-1)!;
  const after = Math.min(CONTEXT, a.length - last.a2);
  let at = hunk[0]!.a1 - before;
  let out = `@@ -${range(at, last.a2 + after)} +${range(hunk[0]!.b1 - before, last.b2 + after)} @@\n`;
  const lines = (mark: string, of: Lines): string => of.map((l) => `${mark}${l}\n`).join('');
  for (const c of hunk) {
    out += lines(' ', a.slice(at, c.a1));
    out += lines('-', a.slice(c.a1, c.a2)) + lines('+', b.slice(c.b1, c.b2));
    at = c.a2;
  }
  return out + lines(' ', a.slice(at, at + after));
}

/** `first line,count`; before the first line when there are none. */
function range(from: number, to: number): string {
  if (to - from === 1) return String(to);
  return `${to === from ? from : from + 1},${to - from}`;
}
