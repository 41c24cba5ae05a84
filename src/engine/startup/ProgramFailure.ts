/** The kind of thing that is wrong. */
export type CauseKind =
  /** The image, or the binary in it, does not exist. */
  | 'image'
  | 'binary'
  /** The name of a flag or key, or its value. */
  | 'flag'
  | 'value'
  /** A file does not exist, or its content is invalid. */
  | 'file'
  /** A file is on the machine, and the container does not see it. */
  | 'mount'
  /** Nothing answers at an address or port, or it cannot be bound. */
  | 'address'
  | 'certificate'
  | 'rights'
  /** A program that it needs is down. */
  | 'dependency'
  | 'lease'
  | 'probe';

/** Where a setting is written. */
export interface SettingSource {
  /** A path on the machine, or in the container for a file of a ConfigMap. Absent for the spec of the Pod. */
  readonly file?: string;
  /** From 1. */
  readonly line?: number;
}

/** Why a program ends or cannot do its work. */
export interface FailureCause {
  readonly kind: CauseKind;
  /** The line of its log that reports it. */
  readonly log: string;
  /** `--etcd-servers`, `maxPods`, `image`. */
  readonly setting?: string;
  readonly value?: string;
  /** When absent, a container looks for `setting` in its Pod's manifest. */
  readonly source?: SettingSource;
}

/** The record of a failure, which stays in the machine's state while it holds. Plain data. */
export interface ProgramFailure extends FailureCause {
  readonly program: string;
  readonly machine: string;
  /** `namespace/name` of its Pod; absent for a unit of the machine. */
  readonly pod?: string;
  /** Absent while it runs crippled. */
  readonly exitCode?: number;
  /** µs. */
  readonly since: number;
}

/** Returns the number of the first line of a text that contains a word. */
export function lineOf(text: string, word: string): number | undefined {
  const at = text.indexOf(word);
  return at < 0 ? undefined : text.slice(0, at).split('\n').length;
}
