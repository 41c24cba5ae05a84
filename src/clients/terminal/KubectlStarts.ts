import { KUBECTL_START_US } from '../../engine/kubectl/startTime.ts';
import type { Process } from '../../engine/shell/system/SystemState.ts';
import type { ToolContext } from '../../engine/shell/Tool.ts';

const WATCH_FLAG = /^(?:-A?wA?|--watch(?:-only)?(?:=true)?)$/;

/**
 * Decides when a kubectl of the terminal has started. That takes time wherever a controller could
 * react to its own writes: while a watch feeds a script, and in a background job from its second
 * kubectl on. Other commands start at once, so that `kubectl port-forward … &` is ready for the next line.
 */
export class KubectlStarts {
  /** By pid. */
  readonly #readyAt = new Map<number, number>();
  readonly #pipedWatches = new Set<number>();
  readonly #jobs = new Set<number>();
  readonly #busyUntil = { foreground: 0, background: 0 };

  /** Returns the moment from which a process may work. Slow starts take turns. */
  readyAt(c: ToolContext, { job, session, fds }: Readonly<Process>): number {
    const known = this.#readyAt.get(c.pid);
    if (known !== undefined) return known;
    const isSlow = this.#pipedWatches.size > 0 || this.#jobs.has(job);
    if (job !== session) this.#jobs.add(job);
    if (fds[1]?.kind === 'writer' && c.args.some((word) => WATCH_FLAG.test(word)))
      this.#pipedWatches.add(c.pid);
    const at = isSlow ? this.#turn(c.now, job === session) : 0;
    this.#readyAt.set(c.pid, at);
    return at;
  }

  /** A process that works goes on when the clock goes back. */
  started(pid: number): void {
    this.#readyAt.set(pid, 0);
  }

  exited(pid: number): void {
    this.#readyAt.delete(pid);
    this.#pipedWatches.delete(pid);
    this.#jobs.delete(pid);
  }

  /** What the user types does not wait behind the jobs. */
  #turn(now: number, isForeground: boolean): number {
    const queue = isForeground ? 'foreground' : 'background';
    // The clock goes back in time travel.
    const latest = now + this.#readyAt.size * KUBECTL_START_US;
    const from = Math.min(Math.max(now, this.#busyUntil[queue]), latest);
    return (this.#busyUntil[queue] = from + KUBECTL_START_US);
  }
}
