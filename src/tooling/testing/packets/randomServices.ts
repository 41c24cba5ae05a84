import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { networked, post } from '../networkWorld.ts';

/** A Pod as its Services see it. */
export interface Backend {
  readonly name: string;
  readonly group: string;
  readonly ip: string;
  readonly node: string;
  /** `dead`: never ready. `leaving`: it still serves, and is about to end. */
  readonly state: 'ready' | 'dead' | 'leaving';
}

/** A running cluster with random Services over random Pods. */
export interface RandomWorld {
  readonly cluster: Cluster;
  readonly backends: readonly Backend[];
  readonly services: readonly Service[];
}

const GROUPS = ['a', 'b', 'c', 'd'];
const NODES = ['worker-1', 'worker-2', 'worker-3'];
const STATES = ['ready', 'ready', 'ready', 'dead', 'leaving'] as const;
const PODS = '/api/v1/namespaces/default/pods';

/** Picks a random element. */
export function one<T>(prng: Prng, list: readonly T[]): T {
  return list[prng.int(list.length)]!;
}

function podOf(name: string, group: string, nodeName: string, state: Backend['state']): object {
  const readinessProbe = { tcpSocket: { port: 9 } };
  const lifecycle = { preStop: { sleep: { seconds: 3000 } } };
  const more = { ready: {}, dead: { readinessProbe }, leaving: { lifecycle } }[state];
  const containers = [{ name: 'c', image: 'traefik/whoami', ...more }];
  const spec = { nodeName, terminationGracePeriodSeconds: 3600, containers };
  return { metadata: { name, labels: { group, state } }, spec };
}

/** A Service of any type, with any of the policies that change where its packets may go. */
function serviceOf(prng: Prng, i: number): object {
  const type = one(prng, ['ClusterIP', 'NodePort', 'LoadBalancer'] as const);
  const policy = (): string => one(prng, ['Cluster', 'Cluster', 'Local']);
  const near = one(prng, [undefined, undefined, 'PreferSameZone', 'PreferSameNode']);
  const externalIPs = prng.chance(1, 3) ? [`198.18.0.${i + 1}`] : undefined;
  const isExternal = type !== 'ClusterIP' || externalIPs !== undefined;
  const spec = {
    type,
    // No Pod is in the last group: a Service without endpoints.
    selector: { group: one(prng, [...GROUPS, 'nobody']) },
    ports: [{ port: 80 + i, targetPort: 80, protocol: one(prng, ['TCP', 'TCP', 'UDP']) }],
    internalTrafficPolicy: policy(),
    ...(isExternal ? { externalTrafficPolicy: policy() } : {}),
    ...(externalIPs ? { externalIPs } : {}),
    ...(near === undefined ? {} : { trafficDistribution: near }),
    ...(prng.chance(1, 4) ? { sessionAffinity: 'ClientIP' } : {}),
  };
  return { metadata: { name: `svc-${i}` }, spec };
}

function stored(c: Cluster, prefix: string): readonly unknown[] {
  const { cache } = c.apiServers[0]!.apiServer.state;
  const keys = cache.keys().filter((k) => k.startsWith(prefix));
  return keys.map((k) => cache.get(k)!.value);
}

/** Boots a cluster and fills it; the same seed gives the same one. */
export function randomWorld(seed: number): RandomWorld {
  const cluster = networked(seed);
  const prng = new Prng(seed);
  const leaving: string[] = [];
  for (let i = 0; i < 11; i++) {
    const state = one(prng, STATES);
    const name = `pod-${i}`;
    post(cluster, PODS, podOf(name, one(prng, GROUPS), one(prng, NODES), state));
    if (state === 'leaving') leaving.push(name);
  }
  for (let i = 0; i < 12; i++) {
    post(cluster, '/api/v1/namespaces/default/services', serviceOf(prng, i));
  }
  cluster.sim.runUntil(cluster.sim.now + 20 * SECOND);
  for (const name of leaving) cluster.kubectl.ask({ method: 'DELETE', path: `${PODS}/${name}` });
  cluster.sim.runUntil(cluster.sim.now + 5 * SECOND);
  const pods = stored(cluster, '/registry/pods/default/') as readonly Pod[];
  const backends = pods.map((p): Backend => {
    const { name = '', labels = {} } = p.metadata ?? {};
    const state = labels['state'] as Backend['state'];
    const ip = p.status?.podIP ?? '';
    return { name, group: labels['group'] ?? '', ip, node: p.spec?.nodeName ?? '', state };
  });
  const services = stored(cluster, '/registry/services/default/svc-');
  return { cluster, backends, services: services as readonly Service[] };
}
