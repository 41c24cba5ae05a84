import type { Actor, Part } from '../sim/Actor.ts';
import type { SimEvent } from '../sim/SimEvent.ts';
import type { StepName } from '../sim/Steps.ts';
import type { CriAsked } from './Cri.ts';

/** The steps of the runtime that a caller waits for. */
const AWAITED = new Set(['containerd.cri', 'containerd.finish', 'processes.killed']);

/**
 * The runtime's socket while its unit is stopped. The kubelet would repeat a call until the runtime is
 * back; here the call waits for it.
 */
export class CriSocket implements Part {
  readonly state = {
    /** When the unit was last stopped. */
    closedAt: 0,
    held: [] as readonly Pick<SimEvent, 'what' | 'data'>[],
  };
  readonly handlers = {};
  readonly mayBeAbsent = true;
  readonly #actor: Actor;

  constructor(actor: Actor) {
    this.#actor = actor;
  }

  get isOpen(): boolean {
    return this.#actor.up;
  }

  onStart(): void {
    const { sim, machine } = this.#actor;
    if (this.state.held.length === 0) return;
    if (sim.find(`${machine}/kubelet`)?.up)
      for (const { what, data } of this.state.held)
        this.#actor.after(0, what as StepName, data as never);
    this.state.held = [];
  }

  /** Keeps the calls in progress, just before the process stops. */
  close(): void {
    const { sim, id, incarnation, now } = this.#actor;
    sim.changes(this.#actor);
    this.state.closedAt = now;
    this.state.held = sim.queue
      .sorted()
      .filter((e) => e.to === id && e.inc === incarnation && AWAITED.has(e.what))
      .map(({ what, data }) => ({ what, data }));
  }

  /** Keeps a call until the runtime starts. */
  hold(asked: CriAsked): void {
    this.#actor.sim.changes(this.#actor);
    this.state.held = [...this.state.held, { what: 'containerd.cri', data: asked }];
  }
}
