import type { Actor } from '../sim/Actor.ts';
import type { ProgramFailure } from '../startup/ProgramFailure.ts';

/** Failures by `namespace/name` of the Pod, or by program for a unit of the machine. */
export type FailuresState = Readonly<Record<string, ProgramFailure>>;

/** Why programs of the cluster fail on a machine. It is readable and writable while the runtime is stopped. */
export class ProgramFailures {
  readonly #actor: Actor;
  readonly #state: { failures: FailuresState };

  constructor(actor: Actor, state: { failures: FailuresState }) {
    this.#actor = actor;
    this.#state = state;
  }

  list(): readonly ProgramFailure[] {
    return Object.values(this.#state.failures);
  }

  get(key: string): ProgramFailure | undefined {
    return this.#state.failures[key];
  }

  /** Replaces a program's record. The same cause keeps its `since`. */
  record(failure: Omit<ProgramFailure, 'machine' | 'since'>): void {
    const { sim, machine, now } = this.#actor;
    const key = failure.pod ?? failure.program;
    const old = this.get(key);
    const isSame = old?.kind === failure.kind && old.setting === failure.setting;
    const since = isSame ? old.since : now;
    sim.changes(this.#actor);
    this.#state.failures = { ...this.#state.failures, [key]: { ...failure, machine, since } };
  }

  clear(key: string): void {
    if (!this.get(key)) return;
    const { [key]: _, ...failures } = this.#state.failures;
    this.#actor.sim.changes(this.#actor);
    this.#state.failures = failures;
  }
}
