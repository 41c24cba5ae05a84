import type { Actor } from '../../sim/Actor.ts';
import type { SimEvent } from '../../sim/SimEvent.ts';
import type { Steps } from '../../sim/Steps.ts';
import type { TaskRequest } from './NetRequest.ts';

const TIMEOUTS = ['clients.late', 'clients.deadline', 'clients.overdue'] as const;

type Timeout = (typeof TIMEOUTS)[number];

/**
 * The timers of a machine's client programs, derived from the queue. Nearly every request ends long
 * before its timers, which would otherwise be four in ten steps, and most of each keyframe.
 */
export class Timeouts {
  readonly #actor: Actor;
  readonly #byTask = new Map<number, SimEvent[]>();

  constructor(actor: Actor) {
    this.#actor = actor;
  }

  /** Finds the pending timers of some tasks, and forgets all others. */
  rebuild(tasks: readonly number[]): void {
    this.#byTask.clear();
    if (tasks.length === 0) return;
    for (const task of tasks) this.#byTask.set(task, []);
    for (const e of this.#actor.sim.queue.save().entries) {
      if (e.to === this.#actor.id && TIMEOUTS.includes(e.what as Timeout))
        this.#byTask.get((e.data as Steps[Timeout]).task)?.push(e);
    }
  }

  start<K extends Timeout>(us: number, what: K, data: Steps[K]): void {
    const { sim } = this.#actor;
    const timer = sim.schedule(this.#actor, sim.now + us, what, data);
    const timers = this.#byTask.get(data.task);
    if (timers) timers.push(timer);
    else this.#byTask.set(data.task, [timer]);
  }

  /** Starts the time limits of a request. */
  startDeadlines(task: number, r: TaskRequest): void {
    if (r.kind === 'http' && r.maxTimeUs > 0)
      this.start(r.maxTimeUs, 'clients.deadline', { task, of: 'all' });
    if ('host' in r && r.connectTimeoutUs > 0)
      this.start(r.connectTimeoutUs, 'clients.deadline', { task, of: 'connect' });
  }

  cancel(task: number): void {
    for (const timer of this.#byTask.get(task) ?? []) this.#actor.sim.cancel(timer);
    this.#byTask.delete(task);
  }
}

/** curl's time limits include the look-up of the name. Those of other clients begin after it. */
export function limitsLookup(r: TaskRequest): boolean {
  return r.kind === 'http' && r.tool === 'curl';
}
