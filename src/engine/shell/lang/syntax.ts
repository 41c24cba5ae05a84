/**
 * The tree that the interpreter runs. unbash's nodes are lazy class instances; these are plain
 * data, because the frames of a running script contain them and are saved.
 */

/** `$name` or `${…}`. */
export interface Parameter {
  readonly kind: 'parameter';
  readonly quoted: boolean;
  readonly name: string;
  readonly prefix?: '!' | '#' | undefined;
  readonly index?: Word | undefined;
  /** `:-`, `##`, `//` and so on; `names` for `${!prefix*}`, `bad` for an unknown one. */
  readonly operator?: string;
  readonly operands?: readonly Word[];
}

/** A piece of a word. The result of a quoted one is neither split nor used as a pattern. */
export type Part =
  | Parameter
  | { readonly kind: 'text'; readonly quoted: boolean; readonly text: string }
  | { readonly kind: 'arithmetic'; readonly quoted: boolean; readonly word: Word }
  | { readonly kind: 'command'; readonly quoted: boolean; readonly body: Command }
  | { readonly kind: 'process'; readonly writes: boolean; readonly body: Command };

/** A word before expansion. */
export type Word = readonly Part[];

/** `name=value`, `name[index]+=value` or `name=(elements)`. `T` is string after expansion. */
export interface Assignment<T = Word> {
  readonly name: string;
  readonly append?: boolean | undefined;
  readonly index?: T | undefined;
  readonly value?: T | undefined;
  readonly elements?: readonly { readonly key?: T; readonly value: T }[] | undefined;
}

/** A redirection. Here-documents and here-strings have the operator `<<` and their text as target. */
export interface Redirect<T = Word> {
  readonly fd: number;
  readonly operator: string;
  readonly target: T;
  /** The target as it was written, if it names a file. */
  readonly source?: string;
  /** An error that its expansion has found. */
  readonly failure?: string;
}

/** An expression inside `[[ ]]`. */
export type Condition =
  | { readonly operator: string; readonly words: readonly Word[] }
  | { readonly operator: '&&' | '||' | '!'; readonly items: readonly Condition[] };

/** A branch of `case`. */
export interface CaseItem {
  readonly patterns: readonly Word[];
  readonly body: Command;
  readonly terminator: string;
}

/** A command. */
export type Command =
  | {
      readonly kind: 'simple';
      readonly line: number;
      /** Is set in scripts that use `BASH_COMMAND`. */
      readonly source?: string;
      readonly assignments: readonly Assignment[];
      /** Arguments of `export`, `local` and their like may be assignments. */
      readonly words: readonly (Word | Assignment)[];
      readonly redirects: readonly Redirect[];
    }
  /** With `lines` it is a whole script, and each item is one of its lines. */
  | { readonly kind: 'list'; readonly items: readonly Command[]; readonly lines?: true }
  | { readonly kind: 'pipeline'; readonly items: readonly Command[] }
  | {
      readonly kind: 'logical';
      readonly items: readonly Command[];
      readonly operators: readonly string[];
    }
  | { readonly kind: 'not' | 'time' | 'subshell'; readonly body: Command }
  | { readonly kind: 'background'; readonly body: Command; readonly source: string }
  | { readonly kind: 'redirected'; readonly body: Command; readonly redirects: readonly Redirect[] }
  | { readonly kind: 'if'; readonly test: Command; readonly body: Command; readonly other: Command }
  | {
      readonly kind: 'while';
      readonly until: boolean;
      readonly test: Command;
      readonly body: Command;
      /** The third expression of `for ((…))`. */
      readonly update?: Command;
    }
  | {
      readonly kind: 'for';
      readonly name: string;
      readonly words: readonly Word[];
      readonly body: Command;
    }
  | { readonly kind: 'case'; readonly word: Word; readonly items: readonly CaseItem[] }
  | {
      readonly kind: 'function';
      readonly name: string;
      readonly body: Command;
      readonly source: string;
    }
  | { readonly kind: 'condition'; readonly condition: Condition }
  /** A `silent` one belongs to `for ((…))` and has no exit code. */
  | { readonly kind: 'arithmetic'; readonly word: Word; readonly silent: boolean }
  | { readonly kind: 'syntaxError'; readonly line: number; readonly message: string }
  | { readonly kind: 'unsupported'; readonly feature: string };

/** The command of one kind. */
export type CommandOf<K extends Command['kind']> = Extract<Command, { kind: K }>;

/** Returns the text of a word that has neither quotes nor expansions. */
export function plainText(word: Word | Assignment | undefined): string | undefined {
  const part = word && !('name' in word) && word.length === 1 ? word[0] : undefined;
  return part?.kind === 'text' && !part.quoted ? part.text : undefined;
}
