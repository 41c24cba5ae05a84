/** The container in which the process of an add-on runs. */
export interface OwnContainer {
  /** The address of its Pod; '' on the host network. */
  readonly ip: string;
  /** Returns the value of `--name=value` in its command line; `true` for `--name` alone. */
  flag(name: string): string | undefined;
  /** Returns the text of a file, or ''. */
  file(path: string): string;
  /** Writes a line to its standard output. */
  log(line: string): void;
}
