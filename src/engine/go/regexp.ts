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

/** A live path through the pattern, with the start and end of its match and of each group. */
interface Thread {
  readonly pc: number;
  readonly marks: readonly number[];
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

  part(from: number, to?: number): string {
    return this.#text.slice(from, to).join('');
  }

  /** Follows an instruction up to those that take a character, the preferred way first. */
  #follow(t: Thread, at: number, seen: Set<number>, out: Thread[]): void {
    const open = [t];
    while (open.length > 0) {
      const { pc, marks } = open.pop()!;
      if (seen.has(pc)) continue;
      seen.add(pc);
      const i = this.#prog.inst[pc]!;
      const next = { pc: i.out, marks };
      if (i.op === OP.ALT || i.op === OP.ALT_MATCH) open.push({ pc: i.arg, marks }, next);
      else if (i.op === OP.CAPTURE)
        open.push({ pc: i.out, marks: Object.assign(marks.slice(), { [i.arg]: at }) });
      else if (i.op === OP.NOP) open.push(next);
      else if (i.op === OP.EMPTY) {
        if ((i.arg & ~between(this.#text[at - 1], this.#text[at])) === 0) open.push(next);
      } else if (i.op !== OP.FAIL) out.push({ pc, marks });
    }
  }

  #takes(pc: number, c: string): boolean {
    const i = this.#prog.inst[pc]!;
    // Any character, and any but a line's end.
    if (i.op === 10) return true;
    return i.op === 11 ? c !== '\n' : i.matchRune(c.codePointAt(0)!);
  }

  /** Returns the first match from an offset on, as Perl would find it. */
  find(start: number): readonly number[] | undefined {
    let best: readonly number[] | undefined;
    let threads: Thread[] = [];
    for (let at = start; at <= this.#text.length; at++) {
      const seen = new Set<number>();
      const now: Thread[] = [];
      for (const t of threads) this.#follow(t, at, seen, now);
      if (!best) this.#follow({ pc: this.#prog.start, marks: [at] }, at, seen, now);
      const ends = now.findIndex((t) => this.#prog.inst[t.pc]!.op === OP.MATCH);
      if (ends >= 0) best = Object.assign(now[ends]!.marks.slice(), { 1: at });
      const open = ends < 0 ? now : now.slice(0, ends);
      const c = this.#text[at];
      if (c === undefined || (best && open.length === 0)) break;
      const taken = open.filter((t) => this.#takes(t.pc, c));
      threads = taken.map(({ pc, marks }) => ({ pc: this.#prog.inst[pc]!.out, marks }));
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

/** A text that is cut at the matches of a pattern. */
export interface Matches {
  /** For each match its text, followed by that of each group. */
  readonly found: readonly (readonly string[])[];
  /** The texts before each match, and the text after the last. */
  readonly between: readonly string[];
}

/**
 * Finds at most `n` matches; all for a negative `n`. Skips an empty match right after another.
 * Models: Go's regexp FindAllStringSubmatch
 */
export function findMatches(pattern: RE2JS, text: string, n: number): Matches {
  const finder = new Finder(pattern, text);
  const [found, between]: [string[][], string[]] = [[], []];
  const isFull = (): boolean => n >= 0 && found.length >= n;
  let last = -1;
  for (let at = 0; at <= finder.length && !isFull();) {
    const marks = finder.find(at);
    if (!marks) break;
    const [from = 0, to = 0] = marks;
    if (to > from || from !== last) {
      const group = (_: unknown, i: number): string =>
        finder.part(marks[2 * i] ?? 0, marks[2 * i + 1] ?? 0);
      found.push(Array.from({ length: marks.length / 2 }, group));
      between.push(finder.part(Math.max(last, 0), from));
    }
    last = to;
    at = to > from ? to : to + 1;
  }
  return { found, between: [...between, finder.part(Math.max(last, 0))] };
}

/** Returns the texts of at most `n` matches. Models: Go's regexp FindAllString */
export function findAll(pattern: RE2JS, text: string, n: number): readonly string[] {
  return findMatches(pattern, text, n).found.map(([all]) => all!);
}
