import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { ModePeriod } from '../../../protocol/usage.ts';

/** A cluster with the commands that it was given. */
export interface Commanded {
  readonly cluster: Cluster;
  readonly commands: readonly RecordedCommand[];
}

/** Returns the mode without the scheduler of ipvs. */
export function plainMode(name: string): string {
  return name.split(' ')[0]!;
}

/** Returns the modes of a machine's kube-proxy so far, oldest first. */
export function modePeriods({ cluster, commands }: Commanded, machine: string): ModePeriod[] {
  const periods: ModePeriod[] = [{ since: 0, mode: 'iptables' }];
  const add = (since: number, mode: string, scheduler = 'rr'): void => {
    const name = mode === 'ipvs' ? `ipvs ${scheduler}` : mode;
    if (name !== periods.at(-1)!.mode) periods.push({ since, mode: name });
  };
  let scheduler: string | undefined;
  for (const { at, command: c } of commands) {
    if (c.do !== 'proxyMode' || (c.machine ?? machine) !== machine) continue;
    scheduler = c.scheduler ?? scheduler;
    add(at, c.mode, scheduler);
  }
  // A switch by kube-proxy's ConfigMap is no command. Its time is that of the mode's first sync.
  const now = cluster.proxies.find((p) => p.machine === machine)?.proxier.state;
  if (now) {
    const first = now.syncs[now.syncs.findLastIndex((s) => s.mode !== now.mode) + 1];
    add(Math.max(first?.at ?? cluster.sim.now, periods.at(-1)!.since), now.mode, now.scheduler);
  }
  return periods;
}
