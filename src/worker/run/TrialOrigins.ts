import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import { Prng } from '../../engine/sim/Prng.ts';
import type { TrialOrder } from '../../protocol/orders.ts';
import type { Position } from '../../protocol/Position.ts';
import { Refusal } from './Refusal.ts';
import type { Origin } from './Run.ts';
import { Run } from './Run.ts';
import type { Snapshot } from './snapshot.ts';
import { decodeSnapshot } from './snapshot.ts';

/** Enough for every value of a control that changes the nodes. */
const ORIGINS_MAX = 6;

/** Returns the state after a cluster's boot, if it is known. */
export type KnownBoots = (config: ClusterConfig) => Origin | undefined;

function originOf(order: Exclude<TrialOrder, { past: unknown }>, boots?: KnownBoots): Snapshot {
  if ('snapshot' in order) return decodeSnapshot(order.snapshot);
  const { config, booted } = order;
  if (booted) return { ...decodeSnapshot(booted), config };
  const cluster = boots?.(config)?.cluster ?? new Run(config).cluster.save();
  return { config, commands: [], cluster };
}

/** The clusters from which the runs of an experiment start. Each is booted or decoded only once. */
export class TrialOrigins {
  /** The most recently used one is last. */
  readonly #origins = new Map<string, Snapshot>();
  readonly #open: (() => Run | undefined) | undefined;

  /** `open` returns the cluster that the page shows, whose past a hidden one can repeat. */
  constructor(open?: () => Run | undefined) {
    this.#open = open;
  }

  start(order: TrialOrder, boots?: KnownBoots): Run {
    if ('past' in order) return this.#copyPast(order.past);
    const key = 'snapshot' in order ? 'snapshot' : JSON.stringify(order.config);
    const origin = this.#origins.get(key) ?? originOf(order, boots);
    this.#origins.delete(key);
    this.#origins.set(key, origin);
    if (this.#origins.size > ORIGINS_MAX) this.#origins.delete(this.#origins.keys().next().value!);
    const { config, commands, cluster } = origin;
    const { variation, keepsPast } = order;
    // A cluster that has run has no use for another `config.seed`, so its generator is replaced.
    const prng = variation
      ? new Prng((cluster.sim.prng[0] >>> 0) + variation).save()
      : cluster.sim.prng;
    const run = new Run(config, {
      commands,
      cluster: { ...cluster, sim: { ...cluster.sim, prng } },
    });
    run.keepsKeyframes = keepsPast;
    run.cluster.sim.trace.level = keepsPast ? 'all' : 'off';
    return run;
  }

  #copyPast({ at, commands }: Pick<Position, 'at' | 'commands'>): Run {
    const open = this.#open?.();
    if (!open) throw new Refusal('NotReady', 'no cluster was started');
    const run = open.withPastUntil({ ...open.moment(), commands }, at);
    run.cluster.sim.trace.level = 'all';
    return run;
  }
}
