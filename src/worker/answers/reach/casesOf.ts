import type {
  NetworkPolicy,
  NetworkPolicyPeer,
} from '../../../engine/api/networking/networkpolicy/fields.ts';
import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { Remedy } from '../../../protocol/problems.ts';
import type { ReachCase, ReachPort } from '../../../protocol/reach.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { allowingRule, DNS_PORTS, peerFor } from './allowingRule.ts';
import type { Connection } from './Connection.ts';
import { connectionsOf, passageOf, policiesOf } from './Connection.ts';
import { deciderOf, gateOf } from './gateOf.ts';
import type { End, Party } from './Party.ts';
import { distinct, portKey } from './Party.ts';

/** Returns the peers by which a rule in `namespace` names some ends of a party. */
function peersFor(
  { shown: { role } }: Party,
  ends: readonly End[],
  namespace: string,
): readonly NetworkPolicyPeer[] {
  if (role === 'others') return [{ namespaceSelector: {} }];
  if (role === 'outside') return ends.map(({ ipBlock }) => ({ ipBlock }));
  // No selector matches a Pod on the host network.
  if (ends[0]!.pod!.spec?.hostNetwork)
    return ends.map(({ ip }) => ({ ipBlock: { cidr: `${ip}/32` } }));
  const pods = ends.map((end) => end.pod!);
  const peer = peerFor(pods, namespace);
  return peer ? [peer] : [];
}

function portsFor({ shown: { role } }: Party, ports: readonly ReachPort[]): readonly ReachPort[] {
  if (role === 'dns') return DNS_PORTS;
  return ports.some(({ port }) => port === 0) ? [] : ports;
}

function caseOf(
  objects: StoredObjects,
  [row, column]: readonly [Party, Party],
  group: readonly Connection[],
): ReachCase {
  const first = group[0]!;
  const senders = [...new Set(group.map((c) => c.from))];
  const receivers = [...new Set(group.map((c) => c.to))];
  const ports = distinct(
    group.map((c) => c.port),
    portKey,
  );
  const egress = gateOf(objects, first, 'egress');
  const ingress = gateOf(objects, first, 'ingress');
  const remedyOf = (direction: Direction): Remedy | undefined => {
    const pods = (direction === 'egress' ? senders : receivers).map((end) => end.pod!);
    const namespace = pods[0]!.metadata!.namespace!;
    const peers =
      direction === 'egress'
        ? peersFor(column, receivers, namespace)
        : peersFor(row, senders, namespace);
    if (peers.length === 0) return undefined;
    const all = objects.list('networkpolicies', namespace) as readonly NetworkPolicy[];
    const isolating = new Set(policiesOf(first, direction).map((p) => p.policy));
    const policies = all.filter((p) => isolating.has(`${namespace}/${p.metadata?.name}`));
    const name = [row, column]
      .map(({ shown }) => shown.name.toLowerCase() || shown.role)
      .join('-to-');
    const wanted = { direction, pods, policies, peers, ports: portsFor(column, ports), name };
    return allowingRule(wanted, { pods: objects.list('pods', namespace), policies: all });
  };
  const passage = passageOf(first);
  return {
    passage,
    senders: senders.map((end) => end.name),
    receivers: receivers.map((end) => end.name),
    ports,
    example: { ...first.port, pod: first.from.name, address: first.to.ip },
    egress,
    ingress,
    ...(passage === 'dropped' && {
      remedy: remedyOf(egress.passage === 'dropped' ? 'egress' : 'ingress'),
    }),
  };
}

/** Groups a cell's connections by the rules that decide them. Those that pass come first. */
export function casesOf(objects: StoredObjects, row: Party, column: Party): readonly ReachCase[] {
  const groups = new Map<string, Connection[]>();
  for (const c of connectionsOf(row, column)) {
    const key = JSON.stringify([deciderOf(c, 'egress'), deciderOf(c, 'ingress')]);
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(c);
  }
  return [...groups.values()]
    .map((group) => caseOf(objects, [row, column], group))
    .sort((a, b) => Number(a.passage === 'dropped') - Number(b.passage === 'dropped'));
}
