import { isEmptySelector } from '../../../engine/api/helpers/labelSelector.ts';
import type { NetworkPolicy } from '../../../engine/api/networking/networkpolicy/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Workload } from '../../read/Workload.ts';
import { inOrder, workloadsIn } from '../../read/Workload.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { gatewayBehind } from '../gateway/gatewayObjects.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { rulesOf } from './allowingRule.ts';
import { outsideParty } from './outsideParty.ts';
import type { End, Party } from './Party.ts';
import { distinct, dnsParty, endOf, partyOf } from './Party.ts';

/** Limits: workloads of the Namespace and of others, and the Pods of a side that are all asked. */
const OWN_MAX = 40;
const FOREIGN_MAX = 12;
const PODS_MAX = 240;

/** Other Namespaces are read until they have this many Pods together. */
const FOREIGN_PODS_MAX = 2000;

/** The rows and columns of a Namespace's matrix. */
export interface Parties {
  readonly rows: readonly Party[];
  readonly columns: readonly Party[];
  readonly omitted: number;
}

function workloadParty(index: ClusterIndex, { key, namespace, object, pods }: Workload): Party {
  const isController = pods
    .slice(0, 3)
    .some((pod) => index.socketsOf(pod).some((s) => s.program === 'nginx-ingress-controller'));
  const gateway = parseKey(gatewayBehind(object)).name;
  const role = gateway ? 'gateway' : isController ? 'controller' : 'workload';
  const ends = pods.flatMap((pod) => endOf(index, pod) ?? []);
  return partyOf({ key, role, name: gateway || (object.metadata?.name ?? ''), namespace }, ends);
}

function runningIn(index: ClusterIndex, namespace: string): readonly Party[] {
  return workloadsIn(index.objects, namespace)
    .map((workload) => workloadParty(index, workload))
    .filter((party) => party.ends.length > 0);
}

function runningOutside(index: ClusterIndex, own: string): readonly Party[] {
  let room = FOREIGN_PODS_MAX;
  return inOrder(index.objects, '', 'namespaces').flatMap(({ metadata }) => {
    const name = metadata?.name ?? '';
    const pods = index.objects.count('pods', name);
    if (name === own || pods > room) return [];
    room -= pods;
    return runningIn(index, name);
  });
}

/** Returns the addresses that rules of some Pods name. A peer that matches every Pod names none. */
function namedBy(index: ClusterIndex, ends: readonly End[], direction: Direction): Set<string> {
  const addresses = new Set<string>();
  for (const { policy, rules } of new Set(ends.flatMap((end) => end[direction]))) {
    const written = rulesOf(
      index.objects.get(`NetworkPolicy/${policy}`) as NetworkPolicy | undefined,
      direction,
    );
    rules.forEach(({ peers = [] }, i) =>
      peers.forEach((peer, j) => {
        const { namespaceSelector, podSelector } = written[i]?.peers[j] ?? {};
        const isNarrow = [namespaceSelector, podSelector].some((s) => s && !isEmptySelector(s));
        if (isNarrow && 'ips' in peer) for (const ip of Object.keys(peer.ips)) addresses.add(ip);
      }),
    );
  }
  return addresses;
}

/** Keeps the number of pairs bounded. Pods with different labels are kept first. */
function limited(parties: readonly Party[]): readonly Party[] {
  if (parties.reduce((sum, party) => sum + party.ends.length, 0) <= PODS_MAX) return parties;
  const most = Math.floor(PODS_MAX / parties.length);
  return parties.map((party) => {
    if (party.ends.length <= most) return party;
    const unlike = distinct(party.ends, (end) => JSON.stringify(end.pod?.metadata?.labels));
    return {
      ...party,
      ends: [...new Set([...unlike, ...party.ends])].slice(0, most),
      sampled: true,
    };
  });
}

/** Returns the rest of the cluster's Pods, as far as their own policies do not hold them back. */
function othersOf(parties: readonly Party[]): Party {
  const ends = parties
    .flatMap((party) => party.ends.slice(0, 1))
    .filter((end) => !end.pod?.spec?.hostNetwork && end.egress.length === 0);
  const role = 'others';
  const shown = { key: role, role, name: '', namespace: '', labels: [], ports: [] } as const;
  return { shown, ends, sampled: true };
}

/**
 * Returns a Namespace's workloads, and those of others that its rules name. `also` has the keys of
 * further rows and columns, so that two states of a cluster can be compared.
 */
export function partiesOf(
  cluster: Cluster,
  namespace: string,
  also: Readonly<Record<'rows' | 'columns', readonly string[]>> = { rows: [], columns: [] },
): Parties {
  const index = ClusterIndex.of(sourceOf(cluster));
  const running = runningIn(index, namespace);
  const own = running.slice(0, OWN_MAX);
  if (own.length === 0) return { rows: [], columns: [], omitted: 0 };
  const ends = own.flatMap((party) => party.ends);
  const foreign = runningOutside(index, namespace);
  const dns = dnsParty(index);
  const named = (direction: Direction, keys: readonly string[]): readonly Party[] => {
    const addresses = namedBy(index, ends, direction);
    return foreign.filter(
      (party) => keys.includes(party.shown.key) || party.ends.some(({ ip }) => addresses.has(ip)),
    );
  };
  const controllers = foreign.filter(({ shown }) => shown.role !== 'workload');
  const senders = [...new Set([...controllers, ...named('ingress', also.rows)])];
  const receivers = named('egress', also.columns).filter(
    (party) => party.shown.ports.length > 0 && !dns.ends.some(({ ip }) => ip === party.ends[0]!.ip),
  );
  const others = othersOf(foreign.filter((party) => !senders.includes(party)));
  const rows = limited([...own, ...senders.slice(0, FOREIGN_MAX), others]);
  const hasDns = also.columns.includes('dns') || ends.some((end) => end.egress.length > 0);
  const columns = limited([
    ...own.filter(({ shown }) => shown.ports.length > 0),
    ...receivers.slice(0, FOREIGN_MAX),
    ...(hasDns ? [dns] : []),
    outsideParty(
      cluster.fabric,
      rows.flatMap((party) => party.ends),
      'egress',
    ),
  ]);
  const receiving = columns.flatMap((party) => party.ends);
  const outside = outsideParty(cluster.fabric, receiving, 'ingress');
  const beyond = (parties: readonly Party[]): number => Math.max(0, parties.length - FOREIGN_MAX);
  return {
    rows: [...rows, outside].filter((party) => party.ends.length > 0),
    columns: columns.filter((party) => party.ends.length > 0),
    omitted: running.length - own.length + beyond(senders) + beyond(receivers),
  };
}
