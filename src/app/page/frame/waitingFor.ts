type Method = (...values: never[]) => unknown;

/** Returns the same methods, each of which first waits for `prepare`. They run in the order of their calls. */
export function waitingFor<Calls extends object>(
  prepare: () => Promise<void> | undefined,
  calls: Calls,
): Calls {
  const waiting = Object.entries(calls).map(([name, call]) => [
    name,
    (...values: never[]) =>
      prepare()?.then(() => (call as Method)(...values)) ?? (call as Method)(...values),
  ]);
  return Object.fromEntries(waiting) as Calls;
}
