/** The programs that systemd runs, in the order of their start. */
export const UNIT_NAMES = ['containerd', 'kubelet'] as const;

export type UnitName = (typeof UNIT_NAMES)[number];

/** A start of a unit's program. */
export interface Launch {
  readonly argv: readonly string[];
  /** The version of the binary. */
  readonly version: string;
  /** The files that the command line was made of, the strongest first. */
  readonly sources: readonly string[];
  /** Writes a line to the journal. */
  log(line: string): void;
  /** Reports a real setting that has no effect here. */
  notModelled(feature: string): void;
}

/** A process that systemd starts. */
export interface UnitProgram {
  /**
   * Reads flags and files into the state, just before the process starts. Without a launch all files
   * are as installed. Throws `ProgramExit`.
   */
  launch(launch: Launch | undefined): void;
  /** Is called before systemd stops it. */
  beforeStop?(): void;
}

/** A unit as `systemctl` shows it. Times are in µs. */
export interface UnitStatus {
  readonly name: string;
  readonly description: string;
  readonly load: 'loaded' | 'not-found' | 'masked' | 'bad-setting';
  /** The loaded unit file and its drop-ins. */
  readonly paths: readonly string[];
  readonly isEnabled: boolean;
  /** Its files have changed since they were loaded. */
  readonly needsReload: boolean;
  readonly active: 'active' | 'activating' | 'inactive' | 'failed';
  readonly since: number;
  readonly pid: number;
  /** `ExecStart` as written, and the command line of the last start. */
  readonly execStart: string;
  readonly argv: readonly string[];
  /** How the last start has failed, and `1/FAILURE` if the program was started. */
  readonly result?: 'exit-code' | 'resources' | undefined;
  readonly exit?: string | undefined;
  /** The settings of the last start that have no effect here. */
  readonly unmodelled: readonly string[];
}

/** A line of a machine's journal. */
export interface JournalLine {
  /** µs. */
  readonly at: number;
  readonly unit: string;
  /** The process that wrote it: `systemd[1]` or the unit's. */
  readonly by: string;
  readonly text: string;
}
