import type { Application, AppService } from '../../../protocol/application.ts';
import { ownNamespaces } from '../application/applicationStatus.ts';
import { OTHER_PROTOCOLS } from '../application/time/compare/steadyLoad.ts';

/** The name of a Pod that was added to send requests, as the end of its key. */
export const ADDED_CLIENT = /\/client(?:-\d+)?$/;

/** Returns the Service that users would call: one for HTTP that no workload calls, and that calls the most. */
export function entryService(facts: Application): AppService | undefined {
  const calls = facts.calls.filter(({ from }) => !ADDED_CLIENT.test(from));
  const isCalled = ({ key }: AppService): number => Number(calls.some((c) => c.service === key));
  const callsOf = ({ workloads }: AppService): number =>
    calls.filter(({ from }) => workloads.includes(from)).length;
  return ownNamespaces(facts)
    .flatMap(({ services }) => services)
    .filter(
      ({ workloads, ports }) => workloads.length > 0 && !OTHER_PROTOCOLS.has(ports[0]?.port ?? 0),
    )
    .toSorted((a, b) => isCalled(a) - isCalled(b) || callsOf(b) - callsOf(a))[0];
}
