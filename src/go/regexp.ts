import { RE2JS } from '@bufbuild/re2';

const known = new Map<string, RE2JS>();

/**
 * Compiles a pattern in Go's syntax, or throws Go's error. Matching takes time linear in the
 * text, so patterns from users are safe here.
 * Models: Go's regexp.Compile
 */
export function goPattern(text: string): RE2JS {
  let pattern = known.get(text);
  if (!pattern) {
    pattern = RE2JS.compile(text);
    if (known.size > 1000) known.clear();
    known.set(text, pattern);
  }
  return pattern;
}

/** Instructions of a compiled pattern, as the package numbers them. Models: Go's regexp/syntax */
const OP = { ALT: 1, ALT_MATCH: 2, CAPTURE: 3, EMPTY: 4, FAIL: 5, MATCH: 6, NOP: 7 } as const;

const WORD = /\w/;

/** Returns the assertions that hold between two characters: text, line and word boundaries. */
function between(before: string | undefined, after: string | undefined): number {
  const border = WORD.test(before ?? '') !== WORD.test(after ?? '');
  return (
    (before === undefined || before === '\n' ? 1 : 0) |
    (after === undefined || after === '\n' ? 2 : 0) |
    (before === undefined ? 4 : 0) |
    (after === undefined ? 8 : 0) |
    (border ? 16 : 32)
  );
}

/** A live path through the pattern, with the start of its match. */
interface Thread {
  readonly pc: number;
  readonly from: number;
}

/**
 * Finds match positions; the package only reports whether a pattern matches. Follows all paths
 * through the pattern at once, so that time is linear in the text.
 * Models: Go's regexp/exec.go
 */
class Finder {
  readonly #prog: ReturnType<RE2JS['re2']>['prog'];
  readonly #text: readonly string[];

  constructor(pattern: RE2JS, text: string) {
    this.#prog = pattern.re2().prog;
    this.#text = Array.from(text);
  }

  get length(): number {
    return this.#text.length;
  }

  part(from: number, to: number): string {
    return this.#text.slice(from, to).join('');
  }

  /** Follows an instruction up to those that take a character, the preferred way first. */
  #follow(t: Thread, at: number, seen: Set<number>, out: Thread[]): void {
    const open = [t.pc];
    while (open.length > 0) {
      const pc = open.pop()!;
      if (seen.has(pc)) continue;
      seen.add(pc);
      const i = this.#prog.inst[pc]!;
      if (i.op === OP.ALT || i.op === OP.ALT_MATCH) open.push(i.arg, i.out);
      else if (i.op === OP.CAPTURE || i.op === OP.NOP) open.push(i.out);
      else if (i.op === OP.EMPTY) {
        if ((i.arg & ~between(this.#text[at - 1], this.#text[at])) === 0) open.push(i.out);
      } else if (i.op !== OP.FAIL) out.push({ pc, from: t.from });
    }
  }

  #takes(pc: number, c: string): boolean {
    const i = this.#prog.inst[pc]!;
    // Any character, and any but a line's end.
    if (i.op === 10) return true;
    return i.op === 11 ? c !== '\n' : i.matchRune(c.codePointAt(0)!);
  }

  /** Returns the first match from an offset on, as Perl would find it. */
  find(start: number): readonly [number, number] | undefined {
    let best: readonly [number, number] | undefined;
    let threads: Thread[] = [];
    for (let at = start; at <= this.#text.length; at++) {
      const seen = new Set<number>();
      const now: Thread[] = [];
      for (const t of threads) this.#follow(t, at, seen, now);
      if (!best) this.#follow({ pc: this.#prog.start, from: at }, at, seen, now);
      const ends = now.findIndex((t) => this.#prog.inst[t.pc]!.op === OP.MATCH);
      if (ends >= 0) best = [now[ends]!.from, at];
      const open = ends < 0 ? now : now.slice(0, ends);
      const c = this.#text[at];
      if (c === undefined || (best && open.length === 0)) break;
      const taken = open.filter((t) => this.#takes(t.pc, c));
      threads = taken.map(({ pc, from }) => ({ pc: this.#prog.inst[pc]!.out, from }));
    }
    return best;
  }
}

/** Returns Go's message for an invalid pattern, or undefined. */
export function patternMistake(text: string): string | undefined {
  try {
    return void goPattern(text);
  } catch (error) {
    return (error as Error).message;
  }
}

/**
 * Returns at most `n` matches; all for a negative `n`. Skips an empty match right after another.
 * Models: Go's regexp FindAllString
 */
export function findAll(pattern: RE2JS, text: string, n: number): readonly string[] {
  const finder = new Finder(pattern, text);
  const out: string[] = [];
  const isFull = (): boolean => n >= 0 && out.length >= n;
  let last = -1;
  for (let at = 0; at <= finder.length && !isFull();) {
    const found = finder.find(at);
    if (!found) break;
    const [from, to] = found;
    if (to > from || from !== last) out.push(finder.part(from, to));
    last = to;
    at = to > from ? to : to + 1;
  }
  return out;
}
