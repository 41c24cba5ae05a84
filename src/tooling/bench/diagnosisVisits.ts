import { openPreset } from '../../engine/preset/openPreset.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Diagnosis } from '../../worker/answers/diagnosis/Diagnosis.ts';
import { sourceOf } from '../../worker/simulated/sourceOf.ts';
import { cpuSeconds, figure, print } from './Figure.ts';

const STEADY_SECONDS = 20;

function measure(nodes: number) {
  const preset = { nodes, pods: 30 * nodes, services: 2 * nodes };
  const cluster = openPreset({ ...scenarioConfig('large-500', 1), preset });
  const diagnosis = Diagnosis.of(sourceOf(cluster));
  const firstMs = 1000 * cpuSeconds(() => void diagnosis.findings());
  const first = diagnosis.visits;
  for (let i = 0; i < STEADY_SECONDS; i++) {
    cluster.sim.runUntil(cluster.sim.now + SECOND);
    diagnosis.findings();
  }
  return { first, firstMs, steady: diagnosis.visits - first };
}

/** The objects that the diagnosis visits: when it is first asked, and on a steady cluster. */
export function diagnosisVisits(id: string): void {
  const [small, large] = [measure(50), measure(500)];
  const growth = large.first / small.first;
  print(figure(id, 'visits for 15,000 Pods against 1,500', growth, { unit: 'x', target: '<= 11' }));
  print(figure(id, 'the first diagnosis of 15,000 Pods', large.firstMs, { unit: 'ms' }));
  print(figure(id, 'visits in 20 steady seconds', large.steady, { unit: '', target: '<= 0' }));
}
