import type { AppPod, AppService, Application } from '../../../../protocol/application.ts';
import { parseKey } from '../../../../protocol/keys.ts';

/** Limits of the list: Pods of one workload, and all. */
const OF_WORKLOAD_MAX = 2;
const SENDERS_MAX = 16;

/** A Pod that can call a Service, and the address that it uses. */
interface Sender {
  readonly pod: AppPod;
  readonly address: string;
}

/** Returns a Service's TCP ports as a client calls them. No rule translates those of a headless Service. */
function portsOf({ type, ports, endpoints }: AppService): readonly number[] {
  const own = ports.filter((p) => p.protocol === 'TCP').map((p) => p.port);
  const direct = type === 'Headless' ? (endpoints[0]?.ports ?? []) : [];
  return [direct, own, [80]].find((list) => list.length > 0)!;
}

/** Returns running Pods for each port of a Service: its callers first, and its own Pods last. */
export function sendersTo(facts: Application | undefined, key: string): readonly Sender[] {
  const home = parseKey(key).namespace;
  const namespaces = facts?.namespaces.filter((n) => !n.system) ?? [];
  const service = facts?.namespaces.flatMap((n) => n.services).find((s) => s.key === key);
  if (!facts || !service) return [];
  const rank = (workload: string): number => {
    if (facts.calls.some((c) => c.from === workload && c.service === key)) return 0;
    if (service.workloads.includes(workload)) return 3;
    return parseKey(workload).namespace === home ? 1 : 2;
  };
  const pods = namespaces
    .flatMap((n) => n.workloads)
    .toSorted((a, b) => rank(a.key) - rank(b.key))
    .flatMap((w) => w.pods.filter((p) => p.status === 'Running').slice(0, OF_WORKLOAD_MAX));
  const ports = portsOf(service);
  return ports.flatMap((port) =>
    pods.slice(0, Math.ceil(SENDERS_MAX / ports.length)).map((pod) => {
      const host = parseKey(pod.key).namespace === home ? service.name : `${service.name}.${home}`;
      return { pod, address: `${host}:${port}` };
    }),
  );
}
