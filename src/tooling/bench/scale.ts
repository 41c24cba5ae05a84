import type { Preset } from '../../engine/api/ClusterConfig.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { scenarioConfig } from '../../course/scenarios/scenarios.ts';
import { Run } from '../../worker/run/Run.ts';
import { cpuSeconds, figure, heapMB, print } from './Figure.ts';
import type { ScalePoint } from './scaleChart.ts';
import { scaleChart } from './scaleChart.ts';

interface Size extends Preset {
  readonly targets?: { readonly open?: string; readonly heap?: string; readonly steady: string };
}

const SIZES: readonly Size[] = [
  { nodes: 10, pods: 100, services: 7 },
  { nodes: 100, pods: 1000, services: 67 },
  { nodes: 1000, pods: 10_000, services: 667, targets: { steady: '>= 70' } },
  { nodes: 3334, pods: 100_000, services: 6667 },
  {
    nodes: 5000,
    pods: 150_000,
    services: 10_000,
    targets: { open: '<= 20', heap: '<= 1500', steady: '>= 3' },
  },
];

/** Ids of the figures: all sizes, or one by its number of Pods. */
export const SCALES = ['scale', ...SIZES.map((s) => `scale-${s.pods}`)];

/** Virtual seconds in which each kubelet syncs each Pod once. */
const ROUND = 75;

function speedOf(run: Run): number {
  const until = run.cluster.sim.now + ROUND * SECOND;
  return (
    ROUND /
    cpuSeconds(() => {
      while (run.step(until));
    })
  );
}

function measure({ targets, ...preset }: Size): ScalePoint {
  const report = (id: string, what: string, value: number, o: Parameters<typeof figure>[3]): void =>
    print(
      figure(
        `scale-${preset.pods}-${id}`,
        `${preset.nodes} nodes, ${preset.pods} Pods: ${what}`,
        value,
        o,
      ),
    );
  let run!: Run;
  const open = cpuSeconds(() => (run = new Run({ ...scenarioConfig('large', 1), preset })));
  const [heap, first, steady, later] = [heapMB(), speedOf(run), speedOf(run), heapMB()];
  report('open', 'CPU to open', open, { unit: 's', target: targets?.open });
  report('heap', 'heap when open', heap, { unit: 'MB', target: targets?.heap });
  report('first', `virtual seconds a CPU second, first ${ROUND} s`, first, { unit: 's/s' });
  report('steady', `the same, next ${ROUND} s`, steady, {
    unit: 's/s',
    target: targets?.steady,
  });
  report('heap-later', 'heap after both, with keyframes', later, { unit: 'MB' });
  if (run.cluster.sim.faults[0]) throw run.cluster.sim.faults[0].error;
  return { pods: preset.pods, open, heap, first, steady, later };
}

/** Measures time and memory of preset clusters. With all sizes it also draws the curves. */
export function scale(id: string): void {
  if (id === 'scale') scaleChart(SIZES.map(measure));
  else measure(SIZES.find((size) => id === `scale-${size.pods}`)!);
}
