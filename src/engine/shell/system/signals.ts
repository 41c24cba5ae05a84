/** Names of Linux's signals by number. */
export const SIGNALS: readonly string[] =
  'EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'.split(
    ' ',
  );

/** Returns the name for `15`, `term` or `SIGTERM`, if there is such a signal. */
export function signalName(word: string): string | undefined {
  if (/^\d+$/.test(word)) return SIGNALS[Number(word)];
  const name = word.toUpperCase().replace(/^SIG/, '');
  return SIGNALS.includes(name) ? name : undefined;
}

/** Returns the exit code of a process that a signal has ended. */
export function signalCode(name: string): number {
  return 128 + SIGNALS.indexOf(name);
}
