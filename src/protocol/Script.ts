/** A command line or a manifest, with all that it needs in order to run again. */
export interface Script {
  readonly is: 'line' | 'manifest';
  readonly text: string;
  readonly namespace: string;
  /** The files that a line reads, by name. */
  readonly files: Readonly<Record<string, string>>;
}

/** A script that the user has run. Times are virtual, µs; the last two fields are set when it ends. */
export interface NotedScript extends Script {
  readonly from: number;
  readonly until?: number;
  readonly ok?: boolean;
}
