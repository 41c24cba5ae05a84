import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import { judgeDirection } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { PolicyRules } from '../../../engine/network/cni/policy/PolicyTable.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import type { Passage, ReachGate, ReachPort } from '../../../protocol/reach.ts';
import type { End, Party } from './Party.ts';

/** A connection that could be opened. */
export interface Connection {
  readonly from: End;
  readonly to: End;
  readonly port: ReachPort;
}

/** Returns the connections of a cell. A Pod is paired with itself only if there is no other pair. */
export function connectionsOf(row: Party, column: Party): readonly Connection[] {
  const all: Connection[] = [];
  for (const from of row.ends) {
    for (const to of column.ends) for (const port of to.ports) all.push({ from, to, port });
  }
  const between = all.filter(({ from, to }) => from.name !== to.name);
  return between.length > 0 ? between : all;
}

export function tupleOf({ from, to, port }: Connection): Tuple {
  return { protocol: port.protocol, src: from.ip, sport: 0, dst: to.ip, dport: port.port };
}

/** Returns the policies of the end that decides in a direction. */
export function policiesOf({ from, to }: Connection, direction: Direction): readonly PolicyRules[] {
  return direction === 'egress' ? from.egress : to.ingress;
}

/** Returns why no table is asked. A kernel asks only about packets that it forwards. */
export function exemptionOf(c: Connection, direction: Direction): ReachGate['because'] | undefined {
  const [own, peer] = direction === 'egress' ? [c.from, c.to] : [c.to, c.from];
  if (!own.pod) return 'outside';
  if (own.pod.spec?.hostNetwork) return 'hostNetwork';
  if (own[direction].length === 0) return 'unselected';
  if (own.ip === peer.ip) return 'self';
  return own.nodeIp === peer.ip ? 'node' : undefined;
}

/** Asks the sender's or the receiver's table. */
export function gatePassage(c: Connection, direction: Direction): Passage {
  if (exemptionOf(c, direction)) return 'open';
  const { allowedBy } = judgeDirection(direction, policiesOf(c, direction), tupleOf(c));
  return allowedBy === undefined ? 'dropped' : 'allowed';
}

/** Asks the sender's table, and then the receiver's. */
export function passageOf(c: Connection): Passage {
  const egress = gatePassage(c, 'egress');
  if (egress === 'dropped') return egress;
  const ingress = gatePassage(c, 'ingress');
  return ingress === 'open' ? egress : ingress;
}
