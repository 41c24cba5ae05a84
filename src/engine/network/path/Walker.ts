import type { Prng } from '../../sim/Prng.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { reversed, withDestination, withSource } from '../kernel/Conntrack.ts';
import type { Tracked } from '../kernel/ConntrackTable.ts';
import type { NodeJudgement } from '../netfilter/judgeAtNode.ts';
import type { CtState, HookPacket } from '../netfilter/Netfilter.ts';
import { inRange } from '../netfilter/ranges.ts';
import type { Hooked } from '../ebpf/connectHook.ts';
import { TcProgram } from '../ebpf/TcProgram.ts';
import type { Flag } from './stateAfter.ts';
import { stateAfter } from './stateAfter.ts';
import type { Fabric, NetMachine } from './Fabric.ts';
import { OUTSIDE } from './Fabric.ts';
import type { End } from './Flight.ts';
import { DEFAULT_TTL } from './Flight.ts';
import { forwarding, isOnBridge } from './forwarding.ts';
import { HopList } from './HopList.ts';
import type { HopCosts } from './Route.ts';
import { isTunnelled, sourceAddress } from './ownAddresses.ts';
import { outerPacket } from './outerPacket.ts';
import { realServerOf } from '../kernel/IpvsLoads.ts';
import { TUNNEL_RULE_ID } from '../kernel/tunnelRule.ts';
import { matchedLines } from '../kernel/RuleLog.ts';
import { NodeJudge } from './NodeJudge.ts';
import type { CompactFlight } from './CompactFlight.ts';

/** Where a packet is sent from. */
export type Origin =
  | { readonly from: 'pod' | 'host'; readonly machine: string }
  /** Through the wire of a machine that it is addressed to. */
  | { readonly from: 'outside' };

const INTERFACES: Readonly<Record<Origin['from'], string>> = {
  pod: 'cni0',
  host: '',
  outside: 'eth0',
};

/** Maximum number of machines that a packet passes. It ends a loop before the time to live does. */
const MACHINES_MAX = 8;

/** Models: linux nf_nat_core.c, which tries 128 ports */
const PORT_ATTEMPTS = 128;

/** What the sending socket adds to a packet. */
export interface SocketOptions {
  readonly ttl?: number | undefined;
  /** Is given for its first packet, if the connect hook has found a Service. */
  readonly hooked?: Hooked | undefined;
}

interface Passed {
  readonly packet: Tuple;
  readonly end: 'HOST' | 'FORWARD' | 'REJECT' | 'DROP';
}

function hookPacket(p: Tuple, inInterface: string, state: CtState): HookPacket {
  const { protocol, src, sport, dst, dport } = p;
  return { protocol, src, sport, dst, dport, inInterface, mark: 0, state, dnat: false };
}

/** What the rules, or a connection's entry, make of a packet. */
interface Decision {
  readonly judged: NodeJudgement;
  readonly out: Tuple;
  readonly isVirtual: boolean;
}

interface Passage {
  readonly inInterface: string;
  readonly flag: Flag;
  readonly hops: HopList;
}

/** Moves packets through the kernels on their path, using the kernels' current state. */
export class Walker {
  /** A capture runs on a machine that a packet has passed. */
  isWatched = false;
  readonly #fabric: Fabric;
  readonly #prng: Prng;
  readonly #now: number;
  readonly #costs: HopCosts;

  constructor(fabric: Fabric, prng: Prng, now: number, costs: HopCosts) {
    this.#fabric = fabric;
    this.#prng = prng;
    this.#now = now;
    this.#costs = costs;
  }

  /** Returns the path of one packet, from its sender to its outcome. */
  fly(
    origin: Origin,
    sent: Tuple,
    flag: Flag,
    { ttl = DEFAULT_TTL, hooked }: SocketOptions = {},
  ): CompactFlight {
    const hops = new HopList(
      origin.from === 'outside' ? OUTSIDE : origin.machine,
      sent,
      this.#costs,
      ttl,
    );
    let packet = sent;
    let m = origin.from === 'outside' ? this.#entry(sent) : this.#fabric.byName(origin.machine);
    if (origin.from === 'outside') {
      const us = m?.up ? this.#fabric.wire(OUTSIDE, m.name) : -1;
      if (m) hops.wire(OUTSIDE, m.name, packet, { us });
      if (us < 0) return hops.end({ end: 'lost', machine: m?.name ?? '' }, packet);
    }
    if (!m?.up) return hops.end({ end: 'lost', machine: m?.name ?? '' }, packet);
    if (hooked) hops.connected(m.name, sent, hooked);
    if (hooked && !hooked.lookup.backend)
      return hops.end({ end: 'noBackend', machine: m.name }, sent);
    let inInterface = INTERFACES[origin.from];
    if (origin.from === 'pod') {
      const own = this.#withinPod(m, packet, hops);
      if (own) return own;
      hops.veth(m.name, packet, 'out');
    }
    for (let n = 0; n < MACHINES_MAX; n++) {
      const passage = { inInterface, flag, hops };
      const passed = TcProgram.runsOn(m)
        ? this.#passWithTc(m, packet, passage)
        : this.#pass(m, packet, passage);
      packet = passed.packet;
      const end = this.#arrived(m, passed, hops);
      if (end) return hops.end(end, packet);
      const next = this.#fabric.byPodIP(packet.dst) ?? this.#fabric.byNodeIP(packet.dst);
      if (!next) return this.#leaves(m, packet, flag, hops);
      const failure = this.#cross(m, next, packet, hops);
      if (failure) return hops.end({ end: failure, machine: next.name }, packet);
      m = next;
      inInterface = 'eth0';
    }
    return hops.end({ end: 'lost', machine: m.name }, packet);
  }

  /** Takes a packet to another machine. Returns how it ends if it does not get in. */
  #cross(
    from: NetMachine,
    to: NetMachine,
    p: Tuple,
    hops: HopList,
  ): 'lost' | 'dropped' | undefined {
    const outer = isTunnelled(this.#fabric, from, p.dst) ? outerPacket(from, to, p) : undefined;
    if (outer) {
      this.#passOuter(from, outer, '');
      hops.tunnel(from.name, p, 'wrap');
    }
    const us = to.up ? this.#fabric.wire(from.name, to.name) : -1;
    hops.wire(from.name, to.name, p, { us, outer });
    if (us < 0) return 'lost';
    if (!outer) return undefined;
    const { captures, dropsTunnel } = to.kernel.state;
    this.isWatched ||= captures.length > 0;
    hops.tunnel(to.name, p, dropsTunnel ? 'DROP' : 'unwrap');
    to.kernel.touched();
    if (dropsTunnel) to.kernel.log.count([TUNNEL_RULE_ID]);
    else this.#passOuter(to, outer, 'eth0');
    return dropsTunnel && 'dropped';
  }

  /** Counts and tracks a VXLAN packet. Its flow never gets a reply, because both directions go to the tunnel's port. */
  #passOuter(m: NetMachine, outer: Tuple, inInterface: string): void {
    const { conntrack, log } = m.kernel;
    const known = conntrack.find(outer, this.#now);
    if (known) return conntrack.note(known, 'UNREPLIED', this.#now);
    log.count(matchedLines(this.#judge(m, outer, inInterface, 'NEW')));
    conntrack.confirm(outer, reversed(outer), this.#now);
  }

  /** Handles loopback and the Pod's own address, which never leave its network namespace. */
  #withinPod(m: NetMachine, p: Tuple, hops: HopList): CompactFlight | undefined {
    const isFromLoopback = p.src.startsWith('127.');
    if (p.dst !== p.src && !isFromLoopback && !p.dst.startsWith('127.')) return undefined;
    this.isWatched ||= m.kernel.state.captures.length > 0;
    hops.socket(m.name, p);
    const uid = m.cni.ownerOf(isFromLoopback ? p.dst : p.src) ?? '';
    return hops.end({ end: 'pod', machine: m.name, uid }, p);
  }

  #entry(p: Tuple): NetMachine | undefined {
    return this.#fabric.byNodeIP(p.dst) ?? this.#fabric.gateway(p);
  }

  /** Delivers responses to the outside client; other packets are lost behind the gateway. */
  #leaves(m: NetMachine, p: Tuple, flag: Flag, hops: HopList): CompactFlight {
    if (flag === 'open' || flag === 'data') return hops.end({ end: 'noRoute', machine: m.name }, p);
    const us = this.#fabric.wire(m.name, OUTSIDE);
    hops.wire(m.name, OUTSIDE, p, { us });
    return hops.end(us < 0 ? { end: 'lost', machine: m.name } : { end: 'outside' }, p);
  }

  /** Returns the packet's outcome at this machine, or undefined when it continues over the wire. */
  #arrived(m: NetMachine, { end, packet }: Passed, hops: HopList): End | undefined {
    if (end === 'REJECT') return { end: 'rejected', machine: m.name };
    if (end === 'DROP') return { end: 'dropped', machine: m.name };
    if (end === 'HOST') {
      hops.socket(m.name, packet);
      return { end: 'host', machine: m.name };
    }
    const { podCIDR } = m.cni.state;
    if (podCIDR === '' || !inRange(podCIDR, packet.dst)) return undefined;
    const uid = m.cni.ownerOf(packet.dst);
    if (uid === undefined) return { end: 'unreachable', machine: m.name };
    hops.veth(m.name, packet, 'in');
    return { end: 'pod', machine: m.name, uid };
  }

  /** Passes a packet through a kernel whose tc program sees it first and last on eth0. */
  #passWithTc(m: NetMachine, p: Tuple, passage: Passage): Passed {
    const { inInterface, flag, hops } = passage;
    const between = (min: number, max: number): number => this.#prng.between(min, max);
    const tc = new TcProgram(this.#fabric, m, { flag, hops, now: this.#now, between });
    const { packet, end } = (inInterface === 'eth0' && tc.ingress(p)) || {
      packet: p,
      end: 'stack',
    };
    if (end !== 'stack') {
      this.isWatched ||= m.kernel.state.captures.length > 0;
      if (end === 'FORWARD') hops.ttl--;
      return { packet, end };
    }
    const passed = this.#pass(m, packet, passage);
    const leaves = passed.end === 'FORWARD' && !isOnBridge(m, passed.packet.dst);
    return leaves ? { ...passed, packet: tc.egress(passed.packet) } : passed;
  }

  /**
   * Passes a packet through one kernel: a known connection by its entry, a new one by the rules.
   */
  #pass(m: NetMachine, p: Tuple, passage: Passage): Passed {
    const { inInterface, flag, hops } = passage;
    const { captures, bridgeNetfilter } = m.kernel.state;
    this.isWatched ||= captures.length > 0;
    if (!bridgeNetfilter && inInterface === 'cni0' && isOnBridge(m, p.dst))
      return { packet: p, end: 'FORWARD' };
    m.kernel.touched();
    const known = m.kernel.conntrack.find(p, this.#now);
    if (known && !(flag === 'open' && m.kernel.conntrack.reopened(known))) {
      return this.#passKnown(m, p, known, passage);
    }
    const state = flag === 'open' ? 'NEW' : 'INVALID';
    const judged = this.#judge(m, p, inInterface, state);
    const leaves = this.#leavesPodNetwork(m, p, inInterface, judged);
    const out = this.#translated(m, p, judged, leaves);
    const isVirtual = judged.steps.some((s) => s.result.by?.table === 'ipvs');
    if (!this.#forwards(m, p, { judged, out, isVirtual }, passage))
      return { packet: p, end: 'DROP' };
    const unmasked = withSource(out, p.src, p.sport);
    hops.judged(m.name, judged, p, leaves ? unmasked : out);
    if (leaves) hops.leftPodNetwork(m.name, m.cni.state.podCIDR, this.#fabric.podNetwork, out);
    if (state === 'NEW') m.kernel.log.note(this.#now, p, out, judged);
    if (judged.end === 'REJECT' || judged.end === 'DROP') return { packet: p, end: judged.end };
    if (isVirtual) {
      const real = realServerOf({ original: p, reply: reversed(out) });
      m.kernel.balancer.count(real, 'connection', this.#now);
      m.kernel.balancer.count(real, 'in', this.#now);
    }
    const forwarded = judged.end === 'FORWARD' && inInterface !== '';
    if (forwarded && this.#isRefused(m, unmasked, hops)) {
      // IPVS has its own table, in which the connection stays although its packet is dropped.
      if (isVirtual) m.kernel.conntrack.confirm(p, reversed(out), this.#now, true);
      return { packet: p, end: 'DROP' };
    }
    const confirmed =
      state === 'INVALID' || m.kernel.conntrack.confirm(p, reversed(out), this.#now, isVirtual);
    if (!confirmed) {
      hops.full(m.name, p);
      return { packet: p, end: 'DROP' };
    }
    return { packet: out, end: judged.end };
  }

  /** Takes a received packet through the routing decision. Returns false if it ends there. */
  #forwards(
    m: NetMachine,
    p: Tuple,
    { judged, out, isVirtual }: Decision,
    { inInterface, hops }: Passage,
  ): boolean {
    if (inInterface === '') return true;
    const isFromPod = inInterface === 'cni0';
    const routed = isVirtual || out.dst === p.dst ? p : withSource(out, p.src, p.sport);
    if (isFromPod && routed !== p && m.kernel.state.bridgeNetfilter) hops.atBridge = routed;
    if (judged.end !== 'FORWARD' && judged.steps.at(-1)!.hook !== 'FORWARD') return true;
    const how = forwarding(m, { isFromPod, asked: p.dst, dst: out.dst, isVirtual, ttl: hops.ttl });
    if (how === 'routed') hops.ttl--;
    if (how === 'routed' || how === 'switched') return true;
    hops.judged(m.name, { ...judged, steps: judged.steps.slice(0, 1) }, p, routed);
    hops.notRouted(m.name, routed, how);
    return false;
  }

  /** Whether NetworkPolicies drop what is forwarded. A node always reaches its own Pods. */
  #isRefused(m: NetMachine, p: Tuple, hops: HopList): boolean {
    const verdicts = m.firewall.judge(p);
    hops.policies(m.name, verdicts, p);
    return verdicts.some((v) => v.allowedBy === undefined);
  }

  #passKnown(m: NetMachine, p: Tuple, known: Tracked, passage: Passage): Passed {
    const { inInterface, flag, hops } = passage;
    const { row, reply } = known;
    const out = reversed(row.tuple(!reply));
    const state = stateAfter(p, flag, known, this.#now);
    m.kernel.conntrack.note(known, state, this.#now);
    if (state === 'SYN_SENT' && out.dst === p.dst && this.#rejectsRepeated(m, p, passage))
      return { packet: p, end: 'REJECT' };
    if (row.isVirtual) {
      const real = realServerOf({ original: row.tuple(false), reply: row.tuple(true) });
      m.kernel.balancer.count(real, reply ? 'out' : 'in', this.#now);
    }
    const judged = this.#judge(m, withSource(out, p.src, out.sport), inInterface, 'ESTABLISHED');
    const isVirtual = !reply && row.isVirtual;
    if (!this.#forwards(m, p, { judged, out, isVirtual }, passage))
      return { packet: p, end: 'DROP' };
    hops.tracked(m.name, judged, p, out);
    // Until it has an answer, a connection is new for the policies.
    const isNew = (state === 'SYN_SENT' || state === 'UNREPLIED') && flag === 'open';
    const forwarded = judged.end === 'FORWARD' && inInterface !== '';
    if (isNew && forwarded && this.#isRefused(m, withSource(out, p.src, p.sport), hops))
      return { packet: p, end: 'DROP' };
    return { packet: out, end: judged.end };
  }

  /**
   * Whether a rule that is newer than a connection rejects its repeated SYN. NAT is decided only once,
   * but the packet still has the state NEW for the filter rules. Models: linux nf_conntrack_core.c resolve_normal_ct
   */
  #rejectsRepeated(m: NetMachine, p: Tuple, { inInterface, hops }: Passage): boolean {
    const judged = NodeJudge.of(this.#fabric, m).rejection(hookPacket(p, inInterface, 'NEW'));
    if (!judged) return false;
    hops.judged(m.name, judged, p, p);
    m.kernel.log.note(this.#now, p, p, judged);
    return true;
  }

  #judge(m: NetMachine, p: Tuple, inInterface: string, state: CtState): NodeJudgement {
    return NodeJudge.of(this.#fabric, m).judge(hookPacket(p, inInterface, state));
  }

  /**
   * Whether a Pod's packet goes to a non-Pod address and no rule masquerades it.
   * Models: flannel --ip-masq
   */
  #leavesPodNetwork(m: NetMachine, p: Tuple, inInterface: string, j: NodeJudgement): boolean {
    if (inInterface !== 'cni0' || j.end !== 'FORWARD' || j.masquerade) return false;
    return !inRange(this.#fabric.podNetwork, j.to?.ip ?? p.dst);
  }

  /** Returns source and destination after NAT. */
  #translated(m: NetMachine, p: Tuple, j: NodeJudgement, leaves: boolean): Tuple {
    const to = j.to ? withDestination(p, j.to) : p;
    if (!j.masquerade && !leaves) return this.#unique(m, to);
    const src = sourceAddress(this.#fabric, m, to.dst);
    return this.#unique(m, withSource(to, src, this.#freePort()));
  }

  #freePort(): number {
    return this.#prng.between(1024, 65_535);
  }

  /**
   * Changes the source port when the reply tuple would collide with another connection's.
   * Models: linux nf_nat_core.c get_unique_tuple
   */
  #unique(m: NetMachine, out: Tuple): Tuple {
    let t = out;
    for (let n = 0; n < PORT_ATTEMPTS && m.kernel.conntrack.find(reversed(t), this.#now); n++) {
      t = withSource(out, out.src, this.#freePort());
    }
    return t;
  }
}
