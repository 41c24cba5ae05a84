import type { Flight, Hop } from '../../../engine/network/path/Flight.ts';
import type { Stop } from '../../../protocol/journey.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Parties, Party } from './Parties.ts';

type Direction = 'ingress' | 'egress';

/** The ends of a connection. `toward` is the key of the stop that follows the gate. */
interface Passage {
  readonly client: Party;
  readonly server: Party;
  readonly toward: string;
}

/** Returns the index of the rule that allowed a packet. `walked` counts those of earlier policies too. */
function ruleIndex({ cluster }: Parties, hop: Hop, direction: Direction): number {
  const table = cluster.kernels.find((k) => k.machine === hop.machine)?.firewall.state.table;
  const all = table?.[direction === 'ingress' ? hop.packet.dst : hop.packet.src]?.[direction] ?? [];
  const own = all.findIndex((p) => p.policy === hop.rules[0]?.chain);
  const before = all.slice(0, Math.max(0, own)).flatMap((p) => p.rules).length;
  return Math.max(0, hop.walked - before - 1);
}

/** Returns the stop at which NetworkPolicies judged a packet in one direction, if they did. */
export function gateStop(
  parties: Parties,
  flight: Flight,
  direction: Direction,
  { client, server, toward }: Passage,
): Stop | undefined {
  const hop = flight.hops.find(
    (h) => h.place === 'NetworkPolicy' && h.rules[0]?.text.includes(`: ${direction} `),
  );
  if (!hop) return undefined;
  const policies = hop.rules.map((r) => `NetworkPolicy/${r.chain}`);
  const isIn = direction === 'ingress';
  const stop = { at: isIn ? server.key : client.key, gate: { direction, toward, policies } };
  const params = {
    name: policies.map((key) => parseKey(key).name).join(', '),
    client: client.workload,
    server: server.workload,
    port: hop.packet.dport,
  };
  const field = (...rule: number[]) => ({
    object: policies[0]!,
    path: ['spec', direction, ...rule],
  });
  if (hop.what === 'DROP') {
    const code = isIn ? 'gate.dropsIn' : 'gate.dropsOut';
    return { ...stop, code, params, field: field(), last: true };
  }
  const rule = ruleIndex(parties, hop, direction);
  const code = isIn ? 'gate.in' : 'gate.out';
  return { ...stop, code, params: { ...params, rule: rule + 1 }, field: field(rule) };
}
