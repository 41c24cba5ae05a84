import { performance } from 'node:perf_hooks';
import { layeredApplication } from '../testing/layeredApplication.ts';
import { drawOverview } from '../testing/overviewFaults.ts';
import { figure, median, print } from './Figure.ts';

const SEEDS = 21;

/** Measures the overview from its facts to its plan: with 40 cards, and with 1,000 workloads that it folds. */
export function overviewCost(id: string): void {
  const time = (count: number, namespaces: number): number =>
    median(
      Array.from({ length: SEEDS }, (_, seed) => {
        const facts = layeredApplication(seed, count, { namespaces, isTangled: true });
        const start = performance.now();
        drawOverview(facts);
        return performance.now() - start;
      }),
    );
  print(
    figure(id, 'laying out 40 cards in three Namespaces', time(39, 3), {
      unit: 'ms',
      target: '<= 50',
    }),
  );
  print(figure(id, 'folding and laying out 1,000 workloads', time(1000, 1), { unit: 'ms' }));
}
