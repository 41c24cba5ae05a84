import { selectorText } from '../../../engine/api/helpers/labelSelector.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
} from '../../../engine/api/networking/networkpolicy/fields.ts';
import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import { fitOf } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { ReachGate, ReachPeer } from '../../../protocol/reach.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { PEERS_FIELD, rulesOf } from './allowingRule.ts';
import type { Connection } from './Connection.ts';
import { exemptionOf, policiesOf, tupleOf } from './Connection.ts';
import { distinct } from './Party.ts';
import { portText } from './portText.ts';

/** The rule that decides, or that comes closest. Its index is -1 if the policies have no rule. */
interface Decider {
  readonly because: 'rule' | 'port' | 'peer' | 'noRule';
  /** `namespace/name` */
  readonly policy: string;
  readonly rule: number;
  /** The index of the peer that fits; -1 if none does or the rule lists none. */
  readonly peer: number;
}

const SELECTOR: FieldPath = ['spec', 'podSelector'];

/** Finds the deciding rule in the table, or returns why the table is not asked. */
export function deciderOf(c: Connection, direction: Direction): Decider | ReachGate['because'] {
  const exemption = exemptionOf(c, direction);
  if (exemption) return exemption;
  const policies = policiesOf(c, direction);
  const all = policies.flatMap(({ policy, rules }) =>
    rules.map((compiled, rule): Decider => {
      const { peer, port } = fitOf(direction, compiled, tupleOf(c));
      const isPeer = peer >= 0 || !compiled.peers;
      return { because: isPeer ? (port ? 'rule' : 'port') : 'peer', policy, rule, peer };
    }),
  );
  return (
    all.find((d) => d.because === 'rule') ??
    all.find((d) => d.because === 'port') ??
    all[0] ?? { because: 'noRule', policy: policies[0]!.policy, rule: -1, peer: -1 }
  );
}

function peerOf({ ipBlock, podSelector, namespaceSelector }: NetworkPolicyPeer): ReachPeer {
  if (ipBlock) return { cidr: ipBlock.cidr ?? '', except: ipBlock.except ?? [] };
  const pods = selectorText(podSelector);
  return namespaceSelector ? { pods, namespaces: selectorText(namespaceSelector) } : { pods };
}

function linesOf(d: Decider, direction: Direction, rules: number): ReachGate['lines'] {
  const policy = `NetworkPolicy/${d.policy}`;
  const rule: FieldPath = ['spec', direction, d.rule];
  const peers = [...rule, PEERS_FIELD[direction]];
  if (d.because === 'noRule')
    return { policy, lit: [SELECTOR, ['spec', 'policyTypes']], shown: [] };
  if (d.because === 'port') return { policy, lit: [SELECTOR, [...rule, 'ports']], shown: [rule] };
  if (d.because === 'rule')
    return { policy, lit: [SELECTOR, d.peer < 0 ? rule : [...peers, d.peer]], shown: [rule] };
  const all = Array.from({ length: rules }, (_, i) => ['spec', direction, i]);
  const lit = all.map((each) => [...each, PEERS_FIELD[direction]]);
  return { policy, lit: [SELECTOR, ...lit], shown: all };
}

/** Explains one direction of a connection. The table decides; the stored policies give the words. */
export function gateOf(objects: StoredObjects, c: Connection, direction: Direction): ReachGate {
  const d = deciderOf(c, direction);
  if (typeof d === 'string')
    return { passage: 'open', because: d, policies: [], rules: 0, peers: [], ports: [] };
  const written = (policy: string) =>
    rulesOf(objects.get(`NetworkPolicy/${policy}`) as NetworkPolicy | undefined, direction);
  const isAboutOne = d.because === 'rule' || d.because === 'port';
  const policies = isAboutOne ? [d.policy] : policiesOf(c, direction).map((p) => p.policy);
  const all = policies.flatMap(written);
  const rules = isAboutOne ? all.slice(d.rule, d.rule + 1) : all;
  const peers = rules.flatMap((r) => (d.peer < 0 ? r.peers : r.peers.slice(d.peer, d.peer + 1)));
  return {
    passage: d.because === 'rule' ? 'allowed' : 'dropped',
    because: d.because,
    policies: policies.map((policy) => policy.slice(policy.indexOf('/') + 1)),
    rules: all.length,
    peers: distinct(peers.map(peerOf), (peer) => JSON.stringify(peer)),
    ports: isAboutOne ? rules.flatMap((r) => r.ports.map(portText)) : [],
    lines: linesOf(d, direction, written(d.policy).length),
  };
}
