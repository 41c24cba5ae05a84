import type { TextError } from '../../../help/errors/manifestAdvice.ts';

/** Another text for a word, with the sentence that offers it. */
export interface Replacement extends TextError {
  readonly text: string;
}

/** A place where a document does not fit YAML or its schema. Its sentence says only what is known. */
export interface Misfit extends TextError {
  /** The index of its line. */
  readonly at: number;
  /** The columns of the word at fault, from 0, and the words to try there. */
  readonly word?: {
    readonly start: number;
    readonly end: number;
    readonly replacements: readonly Replacement[];
  };
}

/**
 * What a mistake is about. Further typing may end one that is `missing` anywhere in its document, and
 * a `conflict` below it. The API server accepts a value that is `implausible`.
 */
export type Subject = 'syntax' | 'field' | 'value' | 'implausible' | 'missing' | 'conflict';

/** An error of validation that no single word causes. */
export interface Unmet extends Misfit {
  readonly subject: Subject;
}

/** Replaces `count` lines, from the one with the index `at`. */
export interface LineEdit {
  readonly at: number;
  readonly count: number;
  readonly lines: readonly string[];
}

/** An edit to try, with the sentence that offers it. */
export interface Candidate extends LineEdit, TextError {
  /** The index of the line that the sentence is about, if that is not the first. */
  readonly markedAt?: number;
}
