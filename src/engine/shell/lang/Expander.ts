import { checkCount, checkLength } from '../limits.ts';
import { hasWildcards, matchingPaths, quotePattern } from '../text/patterns.ts';
import { ToolError } from '../ToolError.ts';
import { expandBraces } from './braces.ts';
import { expandParameter } from './parameters.ts';
import type { Shell } from './Shell.ts';
import type { Substituted } from './ShellState.ts';
import type { Assignment, Parameter, Part, Redirect, Word } from './syntax.ts';
import { textPart } from './WordConverter.ts';

/** Interrupts an expansion at a substitution whose command has not run yet. */
export class PendingSubstitution {
  readonly part: Extract<Part, { kind: 'command' | 'process' }>;

  constructor(part: PendingSubstitution['part']) {
    this.part = part;
  }
}

/** Expanded text. Only `expanded` is split into fields; a `gap` separates the values of `$@`. */
interface Piece {
  readonly text: string;
  readonly kind: 'quoted' | 'literal' | 'expanded' | 'gap';
}

function join(pieces: readonly Piece[], quote?: (text: string) => string): string {
  let all = '';
  for (const p of pieces) all += quote && p.kind === 'quoted' ? quote(p.text) : p.text;
  return all;
}

function splitFields(pieces: readonly Piece[], separators: string): readonly Piece[][] {
  const fields: Piece[][] = [];
  let field: Piece[] = [];
  let endedBySpace = false;
  const end = (): void => {
    checkCount(fields.push(field));
    field = [];
  };
  for (const piece of pieces) {
    const { text, kind } = piece;
    if (kind === 'gap' && field.length > 0) end();
    else if (kind === 'quoted' || (kind === 'literal' && text !== '')) field.push(piece);
    if (kind !== 'expanded') continue;
    for (let i = 0, from = 0; i <= text.length; i++) {
      if (i < text.length && !separators.includes(text[i]!)) continue;
      if (i > from) field.push({ text: text.slice(from, i), kind });
      if (i === text.length) break;
      from = i + 1;
      const isSpace = ' \t\n'.includes(text[i]!);
      const hasText = field.length > 0;
      if (hasText || (!isSpace && !endedBySpace)) end();
      if (hasText || !isSpace) endedBySpace = isSpace;
    }
  }
  if (field.length > 0) end();
  return fields;
}

/** Expands the words of one command. Throws `PendingSubstitution` for one that is not `done`. */
export class Expander {
  /** The exit code of the last substitution. */
  status = 0;
  readonly #sh: Shell;
  readonly #done: readonly Substituted[];
  #used = 0;
  #length = 0;

  constructor(sh: Shell, done: readonly Substituted[]) {
    this.#sh = sh;
    this.#done = done;
  }

  /** Expands a word to fields: braces, parameters, splitting and file names. */
  fields(word: Word): readonly string[] {
    const sh = this.#sh;
    const fields: string[] = [];
    for (const one of sh.isBash ? expandBraces(word) : [word]) {
      const pieces = this.#pieces(one);
      for (const field of splitFields(pieces, sh.variables.get('IFS') ?? ' \t\n')) {
        for (const path of this.#paths(field)) checkCount(fields.push(path));
      }
    }
    sh.c.spend(fields.length >> 1);
    return fields;
  }

  /** Expands a word to one text. `quote` is applied to its quoted pieces. */
  text(word: Word, quote?: (text: string) => string): string {
    return join(this.#pieces(word), quote);
  }

  /** Expands a word to a pattern. */
  pattern(word: Word): string {
    return this.text(word, quotePattern);
  }

  /** Expands the words of an assignment. */
  assignment(a: Assignment): Assignment<string> {
    if (a.elements && !this.#sh.isBash) throw new ToolError('syntax error: unexpected "("', 2);
    const index = a.index && this.text(a.index);
    const value = a.value && join(this.#pieces(a.value, true));
    const elements = a.elements?.flatMap((e) =>
      e.key
        ? { key: this.text(e.key), value: this.text(e.value) }
        : this.fields(e.value).map((field) => ({ value: field })),
    );
    return { name: a.name, append: a.append, index, value, elements };
  }

  /** Expands the targets of redirections. */
  redirects(all: readonly Redirect[]): readonly Redirect<string>[] {
    return all.map((r) => {
      const [target, ...more] =
        r.source && this.#sh.isBash ? this.fields(r.target) : [this.text(r.target)];
      if (target === undefined || more.length > 0)
        return { ...r, target: r.source!, failure: 'ambiguous redirect' };
      const peer = /^\/dev\/tcp\/([^/]+)\/(\d+)$/.exec(target)?.slice(1);
      if (!peer || !this.#sh.isBash || !/^[<>]$/.test(r.operator) || !this.#sh.c.which('/dev/tcp'))
        return { ...r, target };
      // The host's tool of this name tests the connection, and prints why it has failed.
      const words = ['/dev/tcp', ...peer].map((text) => [textPart(text, true)]);
      const body = { kind: 'simple', line: 0, assignments: [], words, redirects: [] } as const;
      const failure = this.#value({ kind: 'command', quoted: true, body });
      return failure === '' ? { ...r, target: '/dev/null' } : { ...r, target, failure };
    });
  }

  #paths(field: readonly Piece[]): readonly string[] {
    const sh = this.#sh;
    const isPattern = field.some((p) => p.kind !== 'quoted' && /[*?[(]/.test(p.text));
    const pattern = isPattern && !sh.has('noglob') ? join(field, quotePattern) : '';
    if (!pattern || !hasWildcards(pattern) || /[?*+@!]\(/.test(sh.has('extglob') ? '' : pattern)) {
      return [join(field)];
    }
    const paths = matchingPaths(pattern, sh.c.files, sh.has('dotglob'));
    return paths.length > 0 || sh.has('nullglob') ? paths : [join(field)];
  }

  #piece(text: string, kind: Piece['kind']): Piece {
    checkLength((this.#length += text.length));
    this.#sh.c.spend(text.length >> 7);
    return { text, kind };
  }

  #pieces(word: Word, isAssigned = false): readonly Piece[] {
    const pieces: Piece[] = [];
    for (const part of word) {
      if (part.kind === 'parameter') for (const p of this.#parameter(part)) pieces.push(p);
      else if (part.kind === 'text' && !part.quoted) {
        const text = part.text.replace(/~(?=$|[/:])/g, (tilde, at: number) => {
          const begins = at === 0 ? part === word[0] : isAssigned && part.text[at - 1] === ':';
          return (begins ? this.#sh.variables.get('HOME') : undefined) ?? tilde;
        });
        pieces.push(this.#piece(text, 'literal'));
      } else {
        const isQuoted = part.kind === 'process' || part.quoted;
        pieces.push(this.#piece(this.#value(part), isQuoted ? 'quoted' : 'expanded'));
      }
    }
    return pieces;
  }

  #value(part: Exclude<Part, Parameter>): string {
    if (part.kind === 'text') return part.text;
    if (part.kind === 'arithmetic')
      return String(this.#sh.variables.evaluate(this.text(part.word)));
    const done = this.#done[this.#used++];
    if (!done) throw new PendingSubstitution(part);
    this.status = done.status;
    if (this.#sh.isBash && part.kind === 'command') this.#sh.state.status = done.status;
    return done.text;
  }

  #parameter(p: Parameter): readonly Piece[] {
    const result = expandParameter(this.#sh, p, this);
    const kind = p.quoted ? 'quoted' : 'expanded';
    if ('word' in result) {
      const pieces = this.#pieces(result.word);
      return [
        { text: '', kind },
        ...pieces.map((x): Piece => (x.kind === 'literal' ? { text: x.text, kind } : x)),
      ];
    }
    const { values, list } = result;
    if (!list) return [this.#piece(values[0] ?? '', kind)];
    const text = list === '*' ? (this.#sh.variables.get('IFS') ?? ' ').slice(0, 1) : ' ';
    const gap: Piece = { text, kind: 'gap' };
    const pieces = values.flatMap((value) => [gap, this.#piece(value, kind)]).slice(1);
    return list === '*' && p.quoted ? [{ text: join(pieces), kind }] : pieces;
  }
}
