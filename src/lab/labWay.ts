import type { ProxiedPort } from '../engine/kubeproxy/rules/model/ProxyTracker.ts';
import { RoundRobin } from '../engine/kubeproxy/rules/userspace/RoundRobin.ts';
import type { Prng } from '../engine/sim/Prng.ts';
import type { Met } from '../engine/network/latency/firstPacket.ts';
import type { HookStep, NodeJudgement } from '../engine/network/netfilter/judgeAtNode.ts';
import { judgeAtNode } from '../engine/network/netfilter/judgeAtNode.ts';
import type { HookEnv, HookPacket } from '../engine/network/netfilter/Netfilter.ts';
import { NO_RECENT } from '../engine/network/netfilter/RecentList.ts';
import type { LabRules } from './LabRules.ts';

/** An address of a Service port: its cluster IP, a node port, or that of a load balancer. */
export interface LabTarget {
  readonly ip: string;
  readonly port: number;
}

/** The client: a Pod on a node, the node itself, or a host outside. */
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

/** The path of a connection's first packet through the rules of one mode. */
export interface LabWay {
  readonly judged: NodeJudgement;
  /** kube-proxy's own packet to the endpoint: userspace only. */
  readonly dialled?: NodeJudgement;
  /** `IP:port`; '' when no endpoint was reached. */
  readonly endpoint: string;
  readonly met: Omit<Met, 'services'>;
}

/** Returns the number of rules evaluated. */
export function walked(steps: readonly HookStep[]): number {
  return steps.reduce((n, s) => n + s.result.walked, 0);
}

/** Returns a client's first packet to a Service port; to its cluster IP unless `to` is given. */
export function packetTo(c: LabClient, p: ProxiedPort, to?: LabTarget): HookPacket {
  const { protocol, clusterIP, port } = p.port;
  return {
    protocol,
    src: c.ip,
    sport: c.port,
    dst: to?.ip ?? clusterIP,
    dport: to?.port ?? port,
    inInterface: c.inInterface,
    mark: 0,
    state: 'NEW',
    dnat: false,
  };
}

/** The endpoint that the userspace proxy has next for this port, `nth` connections after its start. */
function nextInTurn(p: ProxiedPort, prng: Prng, nth: number): string | undefined {
  const balancer = new RoundRobin();
  const ready = p.endpoints.filter((e) => e.ready).map((e) => e.address);
  balancer.setEndpoints(p.port.name, ready, (n) => prng.int(n));
  const turns = ready.length === 0 ? 0 : nth % ready.length;
  for (let i = 0; i < turns; i++) balancer.next(p.port.name, '', 0, false);
  return balancer.next(p.port.name, '', 0, false);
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

interface LabWayInput {
  readonly prng: Prng;
  readonly nth?: number | undefined;
  readonly to?: LabTarget | undefined;
}

/** Judges the first packet of a client to a Service by the rules of a mode, and by nothing else. */
export function labWay(
  rules: LabRules,
  c: LabClient,
  p: ProxiedPort,
  { prng, nth = 0, to }: LabWayInput,
): LabWay {
  const env = envOf(c, prng);
  const netfilter = rules.netfilter(nth);
  const judged = judgeAtNode(netfilter, packetTo(c, p, to), env);
  const met = { rules: walked(judged.steps), dialRules: 0 };
  if (rules.mode !== 'userspace') {
    const { to: end } = judged;
    return { judged, endpoint: end ? `${end.ip}:${end.port}` : '', met };
  }
  const endpoint = judged.to ? nextInTurn(p, prng, nth) : undefined;
  if (endpoint === undefined) return { judged, endpoint: '', met };
  const [dst = '', dport = ''] = endpoint.split(':');
  const packet = { ...packetTo(c, p), src: c.nodeIP, dst, dport: Number(dport), inInterface: '' };
  const dialled = judgeAtNode(netfilter, packet, env);
  return { judged, dialled, endpoint, met: { ...met, dialRules: walked(dialled.steps) } };
}
