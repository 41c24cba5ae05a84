import type { ParsedLine } from './flags.ts';

/** What kubectl reads and writes on its own machine. */
export interface Streams {
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** What `-f -` reads. */
  readonly stdin: string;
  /** What `-f name` reads; undefined when there is no such file. */
  readonly readFile?: (path: string) => string | undefined;
  /** Returns the sorted names in a directory; undefined for any other path. */
  readonly listFiles?: (path: string) => readonly string[] | undefined;
  /** Environment variables. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** One execution of a verb, without its way to the API server. */
export interface CommandLine extends ParsedLine {
  /** Full name: `rollout status`. */
  readonly verb: string;
  readonly env: Streams;
  readonly namespace: string;
  /** Is true for the retry after discovery was refreshed. */
  readonly again: boolean;
  /** `--namespace` was given. */
  readonly enforceNamespace: boolean;
}
