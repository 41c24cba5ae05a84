import type { LossRun } from '../../../../protocol/failover.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';

/** Runs a new cluster for each number of members, which loses one machine after the other. */
export async function readLosses(
  sizes: readonly number[],
  order: SendOrder,
): Promise<readonly LossRun[]> {
  const runs: LossRun[] = [];
  for (const even of new Set(sizes.map((n) => n + (n % 2))))
    runs.push(...(await order({ ask: 'losses', even })));
  return sizes.map((n) => runs.find((run) => run.steps[0]!.members.length === n)!);
}

/** Returns how many machines a cluster has lost and still committed a write. */
export function survivedBy({ steps }: LossRun): number {
  return steps.findLastIndex((s) => s.committed);
}
