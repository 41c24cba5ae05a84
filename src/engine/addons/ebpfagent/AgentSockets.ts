import type { KernelActor } from '../../network/kernel/KernelActor.ts';
import type { HttpArrived } from '../../network/sockets/messages.ts';
import type { HealthPorts } from '../../network/writers/HealthPorts.ts';
import type { Actor, Part, StopKind } from '../../sim/Actor.ts';

/** The agent's listening sockets. It answers health checks, and relays nothing. */
export class AgentSockets implements Part {
  readonly state = {};
  readonly handlers = {
    accepted: () => undefined,
    read: (request: HttpArrived) => this.#read(request),
    finished: () => undefined,
  };
  readonly #actor: Actor;
  readonly #node: () => KernelActor;
  readonly #health: HealthPorts;

  constructor(actor: Actor, node: () => KernelActor, health: HealthPorts) {
    this.#actor = actor;
    this.#node = node;
    this.#health = health;
    actor.addPart('ports', this);
  }

  onStop(how: StopKind): void {
    if (how !== 'power') this.#node().kernel.closeAll(this.#actor.program);
  }

  #read(request: HttpArrived): void {
    const { sim, now } = this.#actor;
    const response = this.#health.answer(request.packet.dport, request.path);
    if (response) sim.schedule(this.#node(), now, 'sockets.respond', { ...request, response });
    else sim.schedule(this.#node(), now, 'sockets.hungUp', { ...request, reset: true });
  }
}
