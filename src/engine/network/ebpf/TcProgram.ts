import type { SimTime } from '../../sim/time.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { reversed, withDestination, withSource } from '../kernel/Conntrack.ts';
import type { Tracked } from '../kernel/ConntrackTable.ts';
import { inRange } from '../netfilter/ranges.ts';
import type { Fabric, NetMachine } from '../path/Fabric.ts';
import { isOnBridge } from '../path/forwarding.ts';
import type { HopList } from '../path/HopList.ts';
import { isOwn, sourceAddress } from '../path/ownAddresses.ts';
import type { Flag } from '../path/stateAfter.ts';
import { stateAfter } from '../path/stateAfter.ts';
import type { Frontend } from '../rules/ebpf/ServiceMaps.ts';

/** What becomes of a packet. netfilter sees only one that goes on to the `stack`. */
export interface Balanced {
  readonly packet: Tuple;
  readonly end: 'stack' | 'FORWARD' | 'REJECT' | 'DROP';
}

/** The ports from which a node sends to another node's backend. Models: NODEPORT_PORT_MIN_NAT */
const NAT_PORTS = [32_768, 65_535] as const;

/** A packet on its way, and where its hops are recorded. */
interface Passing {
  readonly flag: Flag;
  readonly hops: HopList;
  readonly now: SimTime;
  /** Draws a number between two others. */
  readonly between: (min: number, max: number) => number;
}

/** A ClusterIP is not served to the outside, and a load balancer only to its source ranges. */
function admits({ type, sourceRanges }: Frontend, source: string): boolean {
  if (type === 'ClusterIP') return false;
  return sourceRanges.length === 0 || sourceRanges.some((range) => inRange(range, source));
}

/**
 * The tc program on a node's eth0, for the clients whose sockets no hook can reach. It translates
 * packets, with a connection table of its own. Models: cilium bpf/lib/nodeport.h nodeport_lb4
 */
export class TcProgram {
  readonly #fabric: Fabric;
  readonly #machine: NetMachine;
  readonly #passing: Passing;

  /** Whether a node has the program, or still has connections that it has translated. */
  static runsOn({ kernel: { ebpf } }: NetMachine): boolean {
    return ebpf.state.maps !== undefined || ebpf.connections.size > 0;
  }

  constructor(fabric: Fabric, machine: NetMachine, passing: Passing) {
    this.#fabric = fabric;
    this.#machine = machine;
    this.#passing = passing;
    machine.kernel.touched();
  }

  /** Handles a packet that arrives. Returns undefined if it belongs to no Service. */
  ingress(p: Tuple): Balanced | undefined {
    const { ebpf } = this.#machine.kernel;
    const { flag, now } = this.#passing;
    const known = ebpf.connections.find(p, now);
    if (known && !(flag === 'open' && ebpf.connections.reopened(known))) {
      const packet = this.#follow(p, known);
      return { packet, end: known.reply || packet.src !== p.src ? 'FORWARD' : 'stack' };
    }
    if (flag !== 'open') return undefined;
    const frontend = ebpf.frontend(p, 'external', (ip) => ip === this.#machine.ip);
    return frontend && this.#open(p, frontend);
  }

  /** Gives the reply of a local backend the address that its client has asked for. */
  egress(p: Tuple): Tuple {
    const known = this.#machine.kernel.ebpf.connections.find(p, this.#passing.now);
    return known?.reply ? this.#follow(p, known) : p;
  }

  #follow(p: Tuple, known: Tracked): Tuple {
    const { flag, now, hops } = this.#passing;
    const out = reversed(known.row.tuple(!known.reply));
    this.#machine.kernel.ebpf.connections.note(known, stateAfter(p, flag, known, now), now);
    hops.atTc(this.#machine.name, out, 'NAT');
    return out;
  }

  #open(p: Tuple, frontend: Frontend): Balanced {
    const { name, kernel } = this.#machine;
    const { now, hops } = this.#passing;
    if (!admits(frontend, p.src)) {
      hops.atTc(name, p, 'DROP');
      return { packet: p, end: 'DROP' };
    }
    const lookup = kernel.ebpf.choose(frontend, p.src);
    const out = lookup.backend && this.#toBackend(withDestination(p, lookup.backend));
    hops.balanced(name, lookup, p, out);
    kernel.log.noteLookup(now, p, out, lookup.lines);
    if (!out) return { packet: p, end: 'REJECT' };
    if (kernel.ebpf.connections.confirm(p, reversed(out), now))
      return { packet: out, end: out.src === p.src ? 'stack' : 'FORWARD' };
    hops.full(name, p);
    return { packet: p, end: 'DROP' };
  }

  /** The reply of another node's backend must come back here, so the node gives its own address. */
  #toBackend(p: Tuple): Tuple {
    const m = this.#machine;
    if (isOnBridge(m, p.dst) || isOwn(this.#fabric, m, p.dst)) return p;
    const { now, between } = this.#passing;
    const src = sourceAddress(this.#fabric, m, p.dst);
    for (;;) {
      const out = withSource(p, src, between(...NAT_PORTS));
      if (!m.kernel.ebpf.connections.find(reversed(out), now)) return out;
    }
  }
}
