import type { Cluster } from '../../engine/Cluster.ts';
import type { Scheduler } from '../../engine/scheduler/Scheduler.ts';

/** Returns the scheduler that leads, or the first when none does. */
export function schedulerOf(cluster: Cluster): Scheduler | undefined {
  const { schedulers } = cluster;
  return (schedulers.find((s) => s.elector.leading) ?? schedulers[0])?.scheduler;
}
