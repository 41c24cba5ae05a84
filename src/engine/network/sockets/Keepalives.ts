import type { Actor, Part, StopKind } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import { keepaliveSeconds } from '../client/keepaliveSeconds.ts';
import type { NetClients } from '../client/NetClients.ts';
import type { NetTask } from '../client/NetTask.ts';
import { serviceEntry } from '../client/serviceEntry.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { lastPacketAt, reversed } from '../kernel/Conntrack.ts';
import type { Tracked } from '../kernel/ConntrackTable.ts';
import type { Kernel } from '../kernel/Kernel.ts';
import { kernelName } from '../kernel/kernelName.ts';
import type { Fabric } from '../path/Fabric.ts';
import { OUTSIDE } from '../path/Fabric.ts';
import type { Sockets } from './Sockets.ts';

const CHECK_MAX_US = 15 * SECOND;

/** The process of a machine's kernel. */
interface SocketHolder extends Actor {
  readonly clients: NetClients;
  readonly sockets: Sockets;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'keepalives', Keepalives> {}
}

/**
 * Simulates the TCP keepalives that pass a node's IPVS. No packets are sent: while the node has
 * open connections, one timer renews the entries of those whose client or server would send some.
 */
export class Keepalives implements Part {
  readonly mayBeAbsent = true;
  readonly state = { isCheckDue: undefined as true | undefined };
  readonly handlers = { check: () => this.#check() };
  readonly #actor: Actor;
  readonly #kernel: Kernel;
  readonly #fabric: Fabric;

  constructor(actor: Actor, kernel: Kernel, fabric: Fabric) {
    this.#actor = actor;
    this.#kernel = kernel;
    this.#fabric = fabric;
    actor.addPart('keepalives', this);
    kernel.onVirtualConnection = () => this.#schedule();
  }

  onStop(how: StopKind): void {
    if (how === 'power') this.state.isCheckDue = undefined;
  }

  get #timeoutUs(): number {
    return this.#kernel.ipvsTimeouts.tcp * SECOND;
  }

  get #periodUs(): number {
    return Math.min(CHECK_MAX_US, this.#timeoutUs / 2);
  }

  #schedule(): void {
    if (this.state.isCheckDue) return;
    this.state.isCheckDue = true;
    const { sim } = this.#actor;
    const { cause, root } = sim;
    // The timer is no part of the story of the request that happens to start it.
    sim.because(0, 0);
    this.#actor.after(this.#periodUs, 'keepalives.check', undefined);
    sim.because(cause, root);
  }

  #check(): void {
    this.state.isCheckDue = undefined;
    if (!this.#kernel.hasIpvs) return;
    const fabric = this.#fabric;
    for (const machine of [OUTSIDE, ...fabric.machines().map(({ name }) => name)]) {
      for (const task of this.#holderOn(machine)?.clients.state.tasks.values() ?? []) {
        const entry = serviceEntry(fabric, task, this.#actor.now);
        if (entry?.machine.kernel !== this.#kernel || !entry.tracked?.row.isVirtual) continue;
        this.#schedule();
        if (entry.tracked.row.state === 'ESTABLISHED') this.#renew(task, entry.tracked);
      }
    }
  }

  #renew({ request }: NetTask, tracked: Tracked): void {
    const { now } = this.#actor;
    const ofServer = this.#serverSeconds(reversed(tracked.row.tuple(true)));
    const everyUs = Math.min(keepaliveSeconds(request) ?? Infinity, ofServer ?? Infinity) * SECOND;
    if (everyUs >= this.#timeoutUs) return;
    const last = lastPacketAt(tracked.row);
    const newest = now - ((now - last) % everyUs);
    // A short timeout could end between the next keepalive and the next check.
    const at = newest + this.#timeoutUs > now + 2 * this.#periodUs ? newest : now;
    if (at > last) this.#kernel.conntrack.note(tracked, 'ESTABLISHED', at);
  }

  #serverSeconds(packet: Tuple): number | undefined {
    const machine = this.#fabric.byPodIP(packet.dst) ?? this.#fabric.byNodeIP(packet.dst);
    if (!machine?.up) return undefined;
    const to = machine.cni.ownerOf(packet.dst) ?? 'host';
    return this.#holderOn(machine.name)?.sockets.keepaliveSeconds(to, packet);
  }

  #holderOn(machine: string): SocketHolder | undefined {
    return this.#actor.sim.find(kernelName(machine)) as SocketHolder | undefined;
  }
}
