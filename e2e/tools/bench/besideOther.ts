import type { Figure } from '../../../src/tooling/bench/Figure.ts';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { BUILDS } from './page.config.ts';
import { report } from './shared.ts';

export const ROUNDS = Number(process.env['KUBARIUM_ROUNDS'] ?? 3);

/** Measures a time in each build by turns, and reports this build's median beside the other's. */
export async function reportBesideOther(
  { id, what, target }: Pick<Figure, 'id' | 'what' | 'target'>,
  measure: (url: string) => Promise<number>,
): Promise<void> {
  const times = BUILDS.map((): number[] => []);
  for (let round = 0; round < ROUNDS; round++)
    for (const [build, { url }] of BUILDS.entries()) times[build]!.push(await measure(url));
  const [value = 0, other] = times.map((all) => Number(median(all).toFixed(1)));
  report({
    ...figure(id, `${what}, median of ${ROUNDS}`, value, { unit: 'ms', target }),
    ...(other !== undefined && { other, ratio: Number((value / other).toFixed(3)) }),
  });
}
