import type { Worded } from '../../protocol/problems.ts';

/** An error, and one line of help on it with `code` as its only markup. */
interface ErrorEntry extends Worded {
  /** Its usual wording, with `…` for what varies. It is the title in Search and in the manual. */
  readonly message: string;
  readonly pattern: RegExp;
  /** The pattern also fits other errors and ordinary sentences, so it is tried last. */
  readonly isGeneral?: true;
}

/** Errors by their IDs, which are their anchors in the manual. The first match counts. */
export type ErrorTable = Readonly<Record<string, ErrorEntry>>;

/** Where an error comes from. */
export type ErrorSource = 'kubectl' | 'yaml' | 'api' | 'cluster' | 'docker' | 'helm' | 'shell';

/** An entry of the catalog. */
export interface KnownError extends ErrorEntry {
  readonly id: string;
  readonly source: ErrorSource;
}
