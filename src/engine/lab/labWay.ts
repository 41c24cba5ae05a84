import { isKernelMode } from '../api/ProxyMode.ts';
import type { ProxiedPort } from '../network/rules/model/ProxyTracker.ts';
import type { Prng } from '../sim/Prng.ts';
import type { Met } from '../network/latency/firstPacket.ts';
import type { HookStep } from '../network/netfilter/judgeAtNode.ts';
import { judgeAtNode } from '../network/netfilter/judgeAtNode.ts';
import type { HookEnv, HookPacket } from '../network/netfilter/Netfilter.ts';
import { NO_RECENT } from '../network/netfilter/RecentList.ts';
import type { LabRules } from './LabRules.ts';

/** A client, with the addresses of its node. */
export interface LabClient {
  readonly ip: string;
  readonly port: number;
  /** The interface on which its packets reach the kernel; '' for a process of the node. */
  readonly inInterface: string;
  /** The node's address on the bridge of its Pods. */
  readonly gateway: string;
  /** The node's own address, and all of them. */
  readonly nodeIP: string;
  readonly own: readonly string[];
}

/** Returns the number of rules evaluated. */
export function walked(steps: readonly HookStep[]): number {
  return steps.reduce((n, s) => n + s.result.walked, 0);
}

/** Returns a client's first packet to a Service port's cluster IP. */
export function packetTo(c: LabClient, p: ProxiedPort): HookPacket {
  const { protocol, clusterIP, port } = p.port;
  return {
    protocol,
    src: c.ip,
    sport: c.port,
    dst: clusterIP,
    dport: port,
    inInterface: c.inInterface,
    mark: 0,
    state: 'NEW',
    dnat: false,
  };
}

/** Returns the rule environment of the client's node. */
export function envOf(c: LabClient, prng: Prng): HookEnv {
  return {
    isLocal: (ip) => c.own.includes(ip),
    chance: (of) => prng.int(of) === 0,
    redirectTo: c.gateway,
    recent: NO_RECENT,
  };
}

/** Passes a client's first packet to a Service through the rules of a mode, and counts them. */
export function labWay(
  { mode, netfilter }: LabRules,
  c: LabClient,
  p: ProxiedPort,
  prng: Prng,
): Omit<Met, 'services'> {
  const count = (packet: HookPacket): number =>
    walked(judgeAtNode(netfilter, packet, envOf(c, prng)).steps);
  const rules = count(packetTo(c, p));
  if (isKernelMode(mode)) return { rules, dialRules: 0 };
  const { ip: dst, port: dport } = p.endpoints[0]!;
  const dial = { ...packetTo(c, p), src: c.nodeIP, dst, dport, inInterface: '' };
  return { rules, dialRules: count(dial) };
}
