import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { nextAddress, rangeOf } from './hostLocal.ts';
import type { MappedPort, PortMapping } from './portmap.ts';
import { ipv4Text } from '../../go/ip.ts';

const NO_PORTS: readonly MappedPort[] = [];

/** The result of CNI ADD. */
export type CniResult = { readonly ip: string } | { readonly error: string };

/**
 * The CNI plugins of a machine, called by its container runtime: a bridge `cni0`, one veth pair per
 * Pod, addresses of the node's own range. Their state is on disk and outlives every process.
 * Models: containernetworking/plugins main/bridge, ipam/host-local
 */
export class Cni implements Part {
  readonly state = {
    /** The node's range as its configuration names it; '' while there is no configuration. */
    podCIDR: '',
    /** Owner (a Pod's uid) of each reserved address. */
    leases: new PMap<string, string>(),
    lastReserved: '',
    hostPorts: NO_PORTS,
  };
  readonly handlers = {};
  readonly #actor: Actor;

  /** containerd writes the configuration itself, from its template; else an agent has to do it. */
  readonly #hasTemplate: boolean;
  readonly #writeFile: () => void;

  /** `writeFile` restores the configuration on the machine's disk. */
  constructor(actor: Actor, hasTemplate: boolean, writeFile: () => void) {
    this.#writeFile = writeFile;
    this.#actor = actor;
    this.#hasTemplate = hasTemplate;
    actor.addPart('cni', this);
  }

  /** The runtime's network readiness; a template that only lacks the range counts as ready. */
  get ready(): boolean {
    return this.#hasTemplate || this.state.podCIDR !== '';
  }

  /**
   * Fills the template with the Pod CIDR that the kubelet sent to the runtime.
   * Models: containerd cri UpdateRuntimeConfig
   */
  fillTemplate(podCIDR: string): void {
    if (this.#hasTemplate) this.configure(podCIDR);
  }

  /** Rewrites the configuration in `/etc/cni/net.d`. */
  configure(podCIDR: string): void {
    this.#writeFile();
    if (this.state.podCIDR === podCIDR) return;
    this.#actor.sim.changes(this.#actor);
    this.state.podCIDR = podCIDR;
  }

  /** CNI ADD: an address for a new sandbox. */
  add(owner: string, ports?: readonly PortMapping[]): CniResult {
    const { podCIDR, leases, lastReserved } = this.state;
    const range = rangeOf(podCIDR);
    if (!range) return { error: 'cni plugin not initialized' };
    const ip = nextAddress(range, lastReserved, (a) => leases.has(a));
    if (ip === undefined) {
      const set = `${ipv4Text(range.first)}-${ipv4Text(range.last)}`;
      const text = `failed to allocate for range 0: no IP addresses available in range set: ${set}`;
      return { error: `plugin type="bridge" failed (add): ${text}` };
    }
    leases.set(ip, owner);
    this.state.lastReserved = ip;
    if (ports)
      this.state.hostPorts = [...ports.map((port) => ({ ...port, ip })), ...this.state.hostPorts];
    this.#notifyAgent(ip);
    return { ip };
  }

  /** CNI DEL: releases the address, unless another sandbox has it by now. */
  remove(ip: string, owner: string): void {
    const { leases, hostPorts } = this.state;
    if (leases.get(ip) !== owner) return;
    leases.delete(ip);
    if (hostPorts.length > 0) this.state.hostPorts = hostPorts.filter((port) => port.ip !== ip);
  }

  /** Notifies the network agent, if it runs, of a new address. */
  #notifyAgent(ip: string): void {
    const { sim, machine } = this.#actor;
    const agent = sim.find(`${machine}/overlay-cni`);
    if (agent?.up) sim.schedule(agent, sim.now, 'policyAgent.podChanged', ip);
  }

  /** Returns the Pod (uid) that has an address now. */
  ownerOf(ip: string): string | undefined {
    return this.state.leases.get(ip);
  }
}
