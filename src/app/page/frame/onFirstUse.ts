import type { Kubarium } from '../../../protocol/Kubarium.ts';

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

/** Returns an API that calls `start` when a script first reads `ready` or calls a method. */
export function onFirstUse({ ready: _, ...calls }: Kubarium, start: () => Promise<void>): Kubarium {
  let started: Promise<void> | undefined;
  const prepare = (): Promise<void> => (started ??= start());
  const ready = { get: prepare, enumerable: true };
  return Object.defineProperty(waitingFor(prepare, calls), 'ready', ready) as Kubarium;
}
