import { isDeepStrictEqual } from 'node:util';
import type { PathDecision } from '../testing/plainScheduler/BothPaths.ts';
import { BothPaths } from '../testing/plainScheduler/BothPaths.ts';
import { randomCase } from '../testing/plainScheduler/randomCase.ts';
import { cpuSeconds, figure, print } from './Figure.ts';

/** Ids of this benchmark's figures. */
export const SCHEDULE_PATHS = ['schedule-plain'];

const CLUSTERS = 5;
const PODS = 80;

/** Random clusters of 100 to 500 nodes: do both paths decide the same, and what does each cost? */
export function schedulePaths(): void {
  let fast = 0;
  let plain = 0;
  let equal = 0;
  let all = 0;
  for (let i = 1; i <= CLUSTERS; i++) {
    const both = new BothPaths(randomCase(i, i * 100, PODS));
    for (const pod of both.pods) {
      let decision = (): PathDecision => ({ refused: {}, totals: {} });
      let b = decision();
      fast += cpuSeconds(() => void (decision = both.fast(pod)));
      plain += cpuSeconds(() => void (b = both.plain(pod)));
      const a = decision();
      all++;
      if (isDeepStrictEqual(a, b)) equal++;
      both.place(pod, a);
    }
  }
  const where = `${CLUSTERS} random clusters to ${CLUSTERS * 100} nodes, ${all} Pods`;
  const same = `decisions equal to a plain path over all plugins and nodes: ${where}`;
  print(figure('schedule-plain', same, (100 * equal) / all, { unit: '%', target: '>= 100' }));
  print(
    figure('schedule-plain', `its time against the plain path's`, fast / plain, {
      unit: '',
      target: '<= 0.1',
    }),
  );
}
