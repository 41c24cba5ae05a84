/** The output and exit code of a client program. */
export interface ClientOutput {
  readonly stdout: string;
  readonly stderr: string;
  /** The end of `stderr` that is written after `stdout`. */
  readonly closing?: string;
  readonly exit: number;
  /** A file that it wrote. */
  readonly file?: { readonly path: string; readonly text: string };
}
