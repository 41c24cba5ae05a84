import type { Program } from './common/programs.ts';

/** How a new recording relates to the file that held its input. */
export type Change =
  /** The file had only the input. */
  | 'new'
  /** Equal apart from what varies between runs; the file is left as it is. */
  | 'same'
  | { readonly differsAt: string };

/** What a recorder is asked to do. It runs in a network namespace with only loopback. */
export interface Recording {
  /** The folder of the kind. */
  readonly folder: string;
  /** The files to record: paths below the folder, without `.json`. */
  readonly names: readonly string[];
  /** For temporary files. */
  readonly work: string;
  /** Reports a case and stores it. */
  save(name: string, recorded: unknown, change: Change): void;
}

/** Asks the real components for the cases of one kind. */
export interface Recorder {
  readonly programs: readonly Program[];
  /** Returns the cases of a kind that also records another's; absent: the files of the folder. */
  cases?(folder: string): readonly string[];
  /** Whether a file of the folder can be recorded; absent: all can. */
  records?(name: string): boolean;
  record(recording: Recording): Promise<void>;
}
