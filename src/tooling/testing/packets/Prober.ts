import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import type { Flight } from '../../../engine/network/path/Flight.ts';
import type { Flag } from '../../../engine/network/path/stateAfter.ts';
import type { Origin } from '../../../engine/network/path/Walker.ts';
import { Walker } from '../../../engine/network/path/Walker.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import type { Attempt } from './expectedEnd.ts';
import type { RandomWorld } from './randomServices.ts';
import { one } from './randomServices.ts';

const COSTS = { vethUs: 8, natUs: 9, ruleUs: 0.006 };
const CLIENT = '198.51.100.7';

/** A connection attempt, and the packet that begins it. */
export interface Probe {
  readonly attempt: Attempt;
  readonly origin: Origin;
  readonly packet: Tuple;
}

interface Address {
  readonly dst: string;
  readonly dport: number;
  readonly to: Attempt['to'];
}

/** Sends packets from random places to random addresses of a world's Services. */
export class Prober {
  readonly #world: RandomWorld;
  readonly #prng: Prng;
  #sport = 10_000;

  constructor(world: RandomWorld, seed: number) {
    this.#world = world;
    this.#prng = new Prng(seed);
  }

  /** Sends a packet through the cluster's kernels in their current state. */
  fly(origin: Origin, t: Tuple, flag: Flag): Flight {
    const { fabric, sim } = this.#world.cluster;
    return new Walker(fabric, sim.prng, sim.now, COSTS).fly(origin, t, flag);
  }

  #address(s: Service): Address {
    const { clusterIP = '', externalIPs = [], ports } = s.spec ?? {};
    const { port = 0, nodePort = 0 } = ports?.[0] ?? {};
    const vips = (s.status?.loadBalancer?.ingress ?? []).map((i) => i.ip ?? '');
    const all: Address[] = [{ dst: clusterIP, dport: port, to: 'clusterIP' }];
    for (const dst of [...externalIPs, ...vips]) all.push({ dst, dport: port, to: 'externalIP' });
    const { ip } = one(this.#prng, this.#world.cluster.machines);
    if (nodePort !== 0) all.push({ dst: ip, dport: nodePort, to: 'nodePort' });
    return one(this.#prng, all);
  }

  /** Returns the next probe, or undefined for an invalid draw (a cluster IP from outside). */
  next(): Probe | undefined {
    const { cluster: c, backends, services } = this.#world;
    const service = one(this.#prng, services);
    const { dst, dport, to } = this.#address(service);
    const from = one(this.#prng, ['pod', 'pod', 'host', 'outside'] as const);
    if (from === 'outside' && to === 'clusterIP') return undefined;
    const pod = one(this.#prng, backends);
    const host = one(this.#prng, c.machines);
    const machine = { pod: pod.node, host: host.name, outside: '' }[from];
    const src = { pod: pod.ip, host: host.ip, outside: CLIENT }[from];
    const protocol = (service.spec?.ports?.[0]?.protocol ?? 'TCP').toLowerCase();
    const sport = ++this.#sport;
    const packet: Tuple = { protocol: protocol as Tuple['protocol'], src, sport, dst, dport };
    const way = from === 'outside' ? c.fabric.gateway(packet) : c.fabric.byName(machine);
    const at = c.machines.findIndex((m) => m.name === (c.fabric.byNodeIP(dst) ?? way)?.name);
    // A balancer leads nowhere while no node has an endpoint.
    if (at < 0) return undefined;
    const { name, labels } = c.machines[at]!;
    const judge = { name, zone: labels['topology.kubernetes.io/zone'] ?? '' };
    const { mode } = c.kernels[at]!.kernel.state.rules!;
    const origin: Origin = from === 'outside' ? { from } : { from, machine };
    return { attempt: { service, from, machine, to, dst, judge, mode }, origin, packet };
  }
}
