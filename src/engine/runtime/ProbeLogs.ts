import { equalJson } from '../go/json/jsonValue.ts';
import type { Actor } from '../sim/Actor.ts';
import type { PMap } from '../sim/PMap.ts';
import type { LogRun, Output } from './containerLog.ts';
import { withRuns } from './containerLog.ts';

/** A probe that runs at a fixed interval. */
export interface Periodic {
  readonly key: string;
  readonly periodUs: number;
}

/** Lines that a probe adds to a container's log at every interval after `since`; times in µs. */
export interface Series {
  readonly container: string;
  readonly lines: readonly Output[];
  readonly since: number;
  readonly periodUs: number;
}

interface State {
  readonly logs: PMap<string, LogRun[]>;
  /** By the key of their probe. */
  readonly series: PMap<string, Series>;
}

function runsBefore(now: number, { lines, since, periodUs }: Series): readonly LogRun[] {
  const times = Math.ceil((now - since) / periodUs) - 1;
  if (times <= 0) return [];
  return lines.map((line) => ({ ...line, at: since + periodUs, times, everyUs: periodUs }));
}

/**
 * Stores the access log of a probe as an open series, so that a probe with an unchanged reply
 * writes nothing. The prober ends the series at the first tick that does not continue it.
 */
export class ProbeLogs {
  readonly #actor: Actor;
  readonly #state: State;

  constructor(actor: Actor, state: State) {
    this.#actor = actor;
    this.#state = state;
  }

  /** Returns whether the probe's series implies these lines now. Otherwise begins a new one. */
  continues({ key, periodUs }: Periodic, container: string, lines: readonly Output[]): boolean {
    const { now, sim } = this.#actor;
    const old = this.#state.series.get(key);
    const isDue = old?.container === container && (now - old.since) % periodUs === 0;
    if (isDue && equalJson(old.lines, lines)) return true;
    this.end(key);
    sim.changes(this.#actor);
    if (lines.length > 0) this.#state.series.set(key, { container, lines, since: now, periodUs });
    return false;
  }

  /** Moves the lines of a probe's series, if it has one, into the container's log. */
  end(key: string): void {
    const { series, logs } = this.#state;
    const ended = series.get(key);
    if (!ended) return;
    this.#actor.sim.changes(this.#actor);
    series.delete(key);
    logs.change(ended.container, (log) => withRuns(log, runsBefore(this.#actor.now, ended)));
  }

  /** Returns a container's log, including its open series. */
  runsOf(container: string): readonly LogRun[] {
    const { series, logs } = this.#state;
    const open = series.values().filter((s) => s.container === container);
    return logs.get(container)?.concat(open.flatMap((s) => runsBefore(this.#actor.now, s))) ?? [];
  }
}
