import type { RequestFailure } from '../sockets/RequestFailure.ts';
import type { Fabric } from './Fabric.ts';
import type { Flight, Hop } from './Flight.ts';

const BY_END = {
  rejected: 'noEndpoints',
  noBackend: 'noEndpoints',
  noRoute: 'noRoute',
  unreachable: 'noPod',
} as const;

function dropFailure({ place, what, rules, packet, machine: node }: Hop): RequestFailure {
  if (place === 'NetworkPolicy') {
    const direction = rules.some((rule) => /: egress /i.test(rule.text)) ? 'egress' : 'ingress';
    const policies = rules.map((rule) => `NetworkPolicy/${rule.chain}`);
    return { is: 'policy', policies, direction, ip: packet.dst, port: packet.dport };
  }
  if (place === 'tunnel') return { is: 'tunnelBlocked', node };
  if (place === 'route') return { is: what === 'ip_forward=0' ? 'notForwarded' : 'expired', node };
  return { is: what === 'table full' ? 'tableFull' : 'ruleDrops', node };
}

/** Returns why a packet was not delivered. Only a dropped one has its hops built for that. */
export function flightFailure(flight: Flight): RequestFailure | undefined {
  const { end, packet } = flight;
  if (end.end === 'pod' || end.end === 'host' || end.end === 'outside') return undefined;
  if (end.end === 'lost') return { is: 'lost', node: end.machine };
  if (end.end !== 'dropped') return { is: BY_END[end.end], ip: packet.dst, port: packet.dport };
  const { hops } = flight;
  const hop = hops.find(({ what }) => what === 'DROP') ?? hops.at(-1);
  return hop ? dropFailure(hop) : { is: 'ruleDrops', node: end.machine };
}

/**
 * Like `flightFailure`, for a packet that has just been sent. If its node has no rules, the address
 * may well be a Service's. That stays the reason of a retransmission, which is never translated.
 */
export function sendFailure(
  fabric: Fabric,
  flight: Flight,
  earlier: RequestFailure | undefined,
): RequestFailure | undefined {
  const { end } = flight;
  if (end.end !== 'noRoute') return flightFailure(flight);
  if (earlier?.is === 'noRules') return earlier;
  const hasRules = fabric.byName(end.machine)?.kernel.dataplane !== undefined;
  return hasRules ? flightFailure(flight) : { is: 'noRules', node: end.machine };
}
