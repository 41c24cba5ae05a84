import { checkCount, checkLength } from '../limits.ts';
import { NotModelled } from '../ToolError.ts';
import type { Part, Word } from './syntax.ts';
import { joinText, textPart } from './WordConverter.ts';

/** A piece of unquoted text, or a part that brace expansion does not look into. */
type Atom = string | Part;

const BRACES_MAX = 200;

function sequence(text: string): readonly string[] | undefined {
  const m = /^(?:(-?\d+)\.\.(-?\d+)|([a-z])\.\.([a-z]))(?:\.\.-?(\d+))?$/i.exec(text);
  if (!m) return undefined;
  const [, first = '', last = '', firstLetter, lastLetter, by] = m;
  const from = firstLetter?.charCodeAt(0) ?? Number(first);
  const to = lastLetter?.charCodeAt(0) ?? Number(last);
  const step = (Number(by) || 1) * (to < from ? -1 : 1);
  const length = Math.floor((to - from) / step) + 1;
  checkCount(length);
  const isPadded = /^-?0\d/.test(first) || /^-?0\d/.test(last);
  const width = isPadded ? Math.max(first.length, last.length) : 0;
  return Array.from({ length }, (_, i) => {
    const n = from + i * step;
    if (firstLetter) return String.fromCharCode(n);
    return n < 0 ? `-${String(-n).padStart(width - 1, '0')}` : String(n).padStart(width, '0');
  });
}

/** Returns the alternatives of the brace that opens at a position, and where it closes. */
function alternatives(atoms: readonly Atom[], open: number): [Atom[][], number] | undefined {
  const items: Atom[][] = [[]];
  for (let i = open + 1, depth = 0; i < atoms.length; i++) {
    const atom = atoms[i]!;
    if (atom === '{') depth++;
    if (atom === '}' && depth-- === 0) {
      if (items.length > 1) return [items, i];
      const only = atoms[open + 1];
      const values = i === open + 2 && typeof only === 'string' ? sequence(only) : undefined;
      return values && [values.map((value) => [value]), i];
    }
    if (atom === ',' && depth === 0) items.push([]);
    else items.at(-1)!.push(atom);
  }
  return undefined;
}

function expand(atoms: readonly Atom[]): readonly (readonly Atom[])[] {
  for (let open = atoms.indexOf('{'); open >= 0; open = atoms.indexOf('{', open + 1)) {
    const [items, close] = alternatives(atoms, open) ?? [];
    if (!items) continue;
    const tails = expand(atoms.slice(close! + 1));
    const results: Atom[][] = [];
    for (const item of items) {
      const middles = expand(item);
      const count = results.length + middles.length * tails.length;
      checkCount(count);
      checkLength(count * atoms.length);
      for (const middle of middles) {
        for (const tail of tails) results.push([...atoms.slice(0, open), ...middle, ...tail]);
      }
    }
    return results;
  }
  return [atoms];
}

/** Expands `{a,b}` and `{1..3}` in a word. */
export function expandBraces(word: Word): readonly Word[] {
  if (!word.some((p) => p.kind === 'text' && !p.quoted && p.text.includes('{'))) return [word];
  const atoms = word.flatMap((p): Atom[] =>
    p.kind === 'text' && !p.quoted ? (p.text.match(/[{,}]|[^{,}]+/g) ?? []) : [p],
  );
  if (atoms.filter((a) => a === '{').length > BRACES_MAX) {
    throw new NotModelled(`more than ${BRACES_MAX} braces in a word`);
  }
  return expand(atoms).map((all) =>
    joinText(all.map((a) => (typeof a === 'string' ? textPart(a, false) : a))),
  );
}
