import type { Application, AppService } from '../../../protocol/application.ts';
import { sumOf } from '../../base/kit/sumOf.ts';
import { ownNamespaces } from '../application/applicationStatus.ts';
import { OTHER_PROTOCOLS } from '../application/time/compare/steadyLoad.ts';

function speaksHttp({ workloads, ports: [first] }: AppService): boolean {
  return workloads.length > 0 && first?.protocol === 'TCP' && !OTHER_PROTOCOLS.has(first.port);
}

/**
 * Returns the Service that users would call: the one for HTTP whose calls lead to the most other Services.
 * A telemetry collector often leads back to all of them, so the shortest ways decide a tie.
 */
export function entryService(facts: Application): AppService | undefined {
  const services = ownNamespaces(facts).flatMap((namespace) => namespace.services);
  const called = new Map(
    services.map(({ key, workloads }) => [
      key,
      facts.calls.filter(({ from }) => workloads.includes(from)).map(({ service }) => service),
    ]),
  );
  const ranked = services.filter(speaksHttp).map((service) => {
    const hops = new Map([[service.key, 0]]);
    for (const [key, count] of hops)
      for (const next of called.get(key) ?? []) if (!hops.has(next)) hops.set(next, count + 1);
    return { service, reach: hops.size, way: sumOf([...hops.values()]) };
  });
  return ranked.sort((a, b) => b.reach - a.reach || a.way - b.way)[0]?.service;
}
