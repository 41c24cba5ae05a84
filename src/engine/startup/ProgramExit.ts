import type { FailureCause } from './ProgramFailure.ts';

/** Ends the program that throws it while it reads its configuration. */
export class ProgramExit extends Error {
  /** Is undefined for a regular end, such as after `--version`. */
  readonly failure: FailureCause | undefined;
  readonly code: number;

  /** The cause's `log`, or else the text, is the program's last line. */
  constructor(cause: FailureCause | string, code = 1) {
    super(typeof cause === 'string' ? cause : cause.log);
    this.failure = typeof cause === 'string' ? undefined : cause;
    this.code = code;
  }
}
