import { NotModelled, ToolError } from '../ToolError.ts';
import type { RegexNode, RegexSyntax } from './parseRegex.ts';
import { parseRegex } from './parseRegex.ts';

/** A match. Group 0 is the whole match; a group that took no part is undefined and starts at -1. */
export interface RegexMatch {
  readonly start: number;
  readonly end: number;
  readonly groups: readonly (string | undefined)[];
  readonly starts: readonly number[];
}

type Instruction =
  | { readonly op: 'test'; readonly test: (char: string) => boolean }
  | { readonly op: 'anchor'; readonly name: string }
  | { readonly op: 'save' | 'reference'; readonly slot: number }
  | { readonly op: 'jump' | 'split' | 'lazy'; to: number }
  | { readonly op: 'look'; readonly operator: string; to: number }
  | { readonly op: 'match' };

const INSTRUCTIONS_MAX = 20_000;
const STEPS_MAX = 3_000_000;
const LOOK_BEHIND_MAX = 64;

const isWord = (char: string | undefined): boolean => char !== undefined && /\w/.test(char);

function isAtAnchor(name: string, text: string, at: number): boolean {
  if (name === '^') return at === 0;
  if (name === '$') return at === text.length;
  const [before, after] = [isWord(text[at - 1]), isWord(text[at])];
  if (name === '<') return !before && after;
  if (name === '>') return before && !after;
  return (before !== after) === (name === 'b');
}

/**
 * A regular expression with POSIX's longest match. JavaScript's own would let a pasted pattern
 * backtrack without end, and the engine's RE2 has no groups. This one visits each branch once for
 * each position.
 */
export class Regex {
  /** The name of each group, '' without one. */
  readonly names: readonly string[];
  readonly #code: Instruction[] = [];
  readonly #longest: boolean;
  readonly #ignoreCase: boolean;
  /** Text with which every match begins. */
  readonly #prefix: string = '';
  #hasReferences = false;
  #text = '';
  #steps = 0;

  constructor(source: string, syntax: RegexSyntax, ignoreCase: boolean) {
    const { root, names } = parseRegex(source, syntax);
    this.names = names;
    this.#longest = syntax !== 'perl';
    this.#ignoreCase = ignoreCase;
    this.#emit(root);
    this.#code.push({ op: 'match' });
    for (const item of root.kind === 'sequence' && !ignoreCase ? root.items : []) {
      if (item.kind !== 'char') break;
      this.#prefix += item.char;
    }
  }

  /** Returns the first match at or after a position. */
  exec(text: string, from = 0): RegexMatch | undefined {
    this.#text = text;
    this.#steps = 0;
    const first = this.#code[0]!;
    const last = first.op === 'anchor' && first.name === '^' ? 0 : text.length;
    const seen = new Set<number | string>();
    for (let at = from; at <= last; at++) {
      at = text.indexOf(this.#prefix, at);
      if (at < 0) break;
      if (first.op === 'test' && (at === text.length || !first.test(text[at]!))) continue;
      const slots = this.#run(0, at, seen);
      if (!slots) continue;
      const starts = this.names.map((_, i) => slots[2 * i] ?? -1);
      const groups = starts.map((s, i) => (s < 0 ? undefined : text.slice(s, slots[2 * i + 1])));
      return { start: slots[0]!, end: slots[1]!, groups, starts };
    }
    return undefined;
  }

  /** Returns whether a text contains a match. */
  test(text: string): boolean {
    return this.exec(text) !== undefined;
  }

  /** Returns all matches that do not overlap, except empty ones directly after another. */
  all(text: string): readonly RegexMatch[] {
    const found: RegexMatch[] = [];
    let steps = 0;
    for (let m = this.exec(text); m; m = this.exec(text, Math.max(m.end, m.start + 1))) {
      this.#check((steps += this.#steps + 4));
      if (m.end > m.start || found.at(-1)?.end !== m.end) found.push(m);
    }
    return found;
  }

  #check(steps: number): void {
    if (steps > STEPS_MAX) throw new NotModelled('a pattern match that takes this long');
  }

  #branch(op: 'jump' | 'split' | 'lazy'): { to: number } {
    const instruction = { op, to: 0 };
    this.#code.push(instruction);
    return instruction;
  }

  #emit(node: RegexNode): void {
    const code = this.#code;
    if (++this.#steps > INSTRUCTIONS_MAX) throw new ToolError('Regular expression too big', 2);
    if (node.kind === 'char') {
      const { char } = node;
      const [a, b] = this.#ignoreCase ? [char.toLowerCase(), char.toUpperCase()] : [char, char];
      code.push({ op: 'test', test: (c) => c === a || c === b });
    } else if (node.kind === 'set') {
      const set = new RegExp(node.source, this.#ignoreCase ? 'i' : '');
      code.push({ op: 'test', test: node.source === '[^]' ? () => true : (c) => set.test(c) });
    } else if (node.kind === 'anchor') {
      code.push(node.name === 'K' ? { op: 'save', slot: 0 } : { op: 'anchor', name: node.name });
    } else if (node.kind === 'reference') {
      this.#hasReferences = true;
      code.push({ op: 'reference', slot: 2 * node.group });
    } else if (node.kind === 'group') {
      code.push({ op: 'save', slot: 2 * node.group });
      this.#emit(node.item);
      code.push({ op: 'save', slot: 2 * node.group + 1 });
    } else if (node.kind === 'look') {
      const look = { op: 'look' as const, operator: node.operator, to: 0 };
      code.push(look);
      this.#emit(node.item);
      look.to = code.push({ op: 'match' });
    } else if (node.kind === 'repeat') this.#emitRepeat(node);
    else if (node.kind === 'choice') this.#emitChoice(node.items);
    else for (const item of node.items) this.#emit(item);
  }

  #emitChoice(items: readonly RegexNode[]): void {
    const jumps = items.slice(0, -1).map((item) => {
      const split = this.#branch('split');
      this.#emit(item);
      const jump = this.#branch('jump');
      split.to = this.#code.length;
      return jump;
    });
    this.#emit(items.at(-1)!);
    for (const jump of jumps) jump.to = this.#code.length;
  }

  #emitRepeat({ item, min, max, lazy }: Extract<RegexNode, { kind: 'repeat' }>): void {
    for (let i = 0; i < min; i++) this.#emit(item);
    const loop = this.#code.length;
    const splits = [];
    for (let i = min; i < (max === Infinity ? min + 1 : max); i++) {
      splits.push(this.#branch(lazy ? 'lazy' : 'split'));
      this.#emit(item);
    }
    if (max === Infinity) this.#branch('jump').to = loop;
    for (const split of splits) split.to = this.#code.length;
  }

  #looks(operator: string, pc: number, at: number): boolean {
    const behind = operator.startsWith('<');
    let found = false;
    for (let s = at; !found && s >= Math.max(0, behind ? at - LOOK_BEHIND_MAX : at); s--) {
      const end = this.#run(pc, s, new Set())?.[1];
      found = behind ? end === at : end !== undefined;
    }
    return found === operator.endsWith('=');
  }

  /** Returns start and end of each group for a match that begins at one position. */
  #run(entry: number, start: number, seen: Set<number | string>): number[] | undefined {
    const text = this.#text;
    const threads: [pc: number, at: number, slots: number[]][] = [[entry, start, [start, 0]]];
    let best: number[] | undefined;
    while (threads.length > 0) {
      for (let [pc, at, slots] = threads.pop()!; ;) {
        this.#check(++this.#steps);
        const i = this.#code[pc++]!;
        if (i.op === 'test') {
          if (at >= text.length || !i.test(text[at++]!)) break;
        } else if (i.op === 'split' || i.op === 'lazy') {
          const key = this.#hasReferences ? [pc, at, slots].join() : at * this.#code.length + pc;
          if (this.#hasReferences) this.#steps += 10;
          if (seen.has(key)) break;
          seen.add(key);
          threads.push([i.op === 'split' ? i.to : pc, at, slots]);
          if (i.op === 'lazy') pc = i.to;
        } else if (i.op === 'jump') pc = i.to;
        else if (i.op === 'save') (slots = [...slots])[i.slot] = at;
        else if (i.op === 'anchor') {
          if (!isAtAnchor(i.name, text, at)) break;
        } else if (i.op === 'look') {
          if (!this.#looks(i.operator, pc, at)) break;
          pc = i.to;
        } else if (i.op === 'reference') {
          const again = text.slice(slots[i.slot] ?? 0, slots[i.slot + 1] ?? 0);
          if (!text.startsWith(again, at)) break;
          at += again.length;
        } else {
          if (!best || at > best[1]!) best = slots.with(1, at);
          if (!this.#longest || at === text.length) return best;
          break;
        }
      }
    }
    return best;
  }
}

const compiled = new Map<string, Regex>();

/** Returns a compiled expression from a cache. Throws `ToolError` for an invalid one. */
export function compileRegex(source: string, syntax: RegexSyntax, ignoreCase = false): Regex {
  const key = `${syntax} ${ignoreCase} ${source}`;
  let regex = compiled.get(key);
  if (!regex) {
    regex = new Regex(source, syntax, ignoreCase);
    if (compiled.size >= 200) compiled.clear();
    compiled.set(key, regex);
  }
  return regex;
}

/** Returns an extended or Perl expression that matches exactly this text. */
export function quoteRegex(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
