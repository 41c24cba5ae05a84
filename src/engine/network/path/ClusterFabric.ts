import type { ClientListener } from '../client/ClientListener.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { inRange } from '../netfilter/ranges.ts';
import type { Fabric, NetMachine } from './Fabric.ts';
import { ipv4Number } from '../../go/ip.ts';

/** A Pod range as a key: its network bits. Ranges of one cluster are equally long. */
function networkOf(ip: string, bits: number): number {
  return bits === 0 ? 0 : ipv4Number(ip) >>> (32 - bits);
}

interface FabricSource extends Pick<Fabric, 'machines' | 'wire'> {
  podNetwork(): string;
  backend(): Fabric['backend'];
  /** Names the machine that addresses of load balancers and the like lead to. */
  gateway(p: Tuple): string | undefined;
}

/** The machines of a cluster, found by address. Everything here is derived. */
export class ClusterFabric implements Fabric {
  readonly listeners: ClientListener[] = [];
  readonly #source: FabricSource;
  #byName = new Map<string, NetMachine>();
  #byIP = new Map<string, NetMachine>();
  #byRange = new Map<number, NetMachine>();
  #indexed: readonly NetMachine[] = [];
  #bits = 24;

  constructor(source: FabricSource) {
    this.#source = source;
  }

  get podNetwork(): string {
    return this.#source.podNetwork();
  }

  get backend(): Fabric['backend'] {
    return this.#source.backend();
  }

  machines(): readonly NetMachine[] {
    return this.#source.machines();
  }

  byName(machine: string): NetMachine | undefined {
    const known = this.#byName.get(machine);
    if (known) return known;
    this.#look();
    return this.#byName.get(machine);
  }

  byNodeIP(ip: string): NetMachine | undefined {
    if (this.#byIP.size === 0) this.#look();
    return this.#byIP.get(ip);
  }

  byPodIP(ip: string): NetMachine | undefined {
    const found = this.#byRange.get(networkOf(ip, this.#bits));
    if (found && this.#holds(found, ip)) return found;
    // Replies to nodes and to the outside come here too, and must not rebuild the indexes.
    if (this.#indexed.length > 0 && !this.#indexed.some((m) => this.#holds(m, ip)))
      return undefined;
    this.#look();
    const again = this.#byRange.get(networkOf(ip, this.#bits));
    return again && this.#holds(again, ip) ? again : undefined;
  }

  gateway(p: Tuple): NetMachine | undefined {
    const machine = this.#source.gateway(p);
    return machine === undefined ? undefined : this.byName(machine);
  }

  wire(from: string, to: string): number {
    return this.#source.wire(from, to);
  }

  /** Clears the indexes after machines were added or removed, or a keyframe was loaded. */
  forget(): void {
    this.#byName = new Map();
    this.#byIP = new Map();
    this.#byRange = new Map();
    this.#indexed = [];
  }

  #holds(m: NetMachine, ip: string): boolean {
    const { podCIDR } = m.cni.state;
    return podCIDR !== '' && inRange(podCIDR, ip);
  }

  #look(): void {
    this.forget();
    this.#indexed = this.machines();
    for (const m of this.#indexed) {
      this.#byName.set(m.name, m);
      this.#byIP.set(m.ip, m);
      const [base = '', bits = ''] = m.cni.state.podCIDR.split('/');
      if (base === '') continue;
      this.#bits = Number(bits);
      this.#byRange.set(networkOf(base, this.#bits), m);
    }
  }
}
