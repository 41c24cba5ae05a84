/** Client programs of the simulated runtime. */
export const CLIENT_PROGRAMS = ['curl', 'wget', 'nslookup', 'dig', 'fortio', 'busybox'] as const;

/** The output and exit code of a client program. */
export interface ClientOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
  /** A file that it wrote. */
  readonly file?: { readonly path: string; readonly text: string };
}
