import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { Cluster } from '../../engine/Cluster.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { chainedWorkloads } from '../testing/chainedWorkloads.ts';
import { cpuSeconds, figure, median, print } from './Figure.ts';

const ROUNDS = 3;

/** Returns the CPU seconds for applying so many workloads one after the other, and 70 s more. */
function measure(workloads: number): number {
  const c = new Cluster({ seed: 1, controlPlanes: 3, workers: 4, addons: true });
  c.boot();
  globalThis.gc?.();
  const cpu = cpuSeconds(() => {
    for (const posted of chainedWorkloads(workloads)) c.kubectl.ask({ method: 'POST', ...posted });
    c.sim.runUntil(c.sim.now + 70 * SECOND);
  });
  const pods = c.stored('/registry/pods/default/', '/registry/pods/default0') as readonly Pod[];
  const running = pods.filter((p) => p.status?.phase === 'Running').length;
  if (running !== workloads) throw new Error(`${running} of ${workloads} Pods run`);
  return cpu;
}

/** The CPU of 300 workloads with a Service and a NetworkPolicy against that of 30, by turns. */
export function policyGrowth(id: string): void {
  const rounds = Array.from({ length: ROUNDS }, () => [measure(30), measure(300)] as const);
  const growth = median(rounds.map(([few, many]) => many / few));
  const what = `300 workloads with policies against 30, median of ${ROUNDS}`;
  print(figure(id, what, growth, { unit: 'x', target: '<= 12' }));
  print(figure(id, 'CPU for 30', median(rounds.map((r) => r[0])), { unit: 's' }));
  print(figure(id, 'CPU for 300', median(rounds.map((r) => r[1])), { unit: 's' }));
}
