import type { BalancedAllocationArgs } from '../../config/pluginArgs.ts';
import type { Handle, Plugin } from '../../framework/Plugin.ts';
import { MAX_NODE_SCORE } from '../../framework/Plugin.ts';
import { SKIP } from '../../framework/PluginStatus.ts';
import { asksNothing, readAmount, requestInputs } from './allocationScorer.ts';

const NAME = 'NodeResourcesBalancedAllocation';
const HALF = MAX_NODE_SCORE / 2;

/** Returns the standard deviation of the first `n` shares. */
function deviation(shares: readonly number[], n: number): number {
  if (n < 2) return 0;
  if (n === 2) return Math.abs((shares[0]! - shares[1]!) / 2);
  let total = 0;
  for (let i = 0; i < n; i++) total += shares[i]!;
  const mean = total / n;
  let sum = 0;
  for (let i = 0; i < n; i++) sum += (shares[i]! - mean) * (shares[i]! - mean);
  return Math.sqrt(sum / n);
}

/** Returns how even the first `n` shares are, 0 … 100. */
function evenness(shares: readonly number[], n: number): number {
  return Math.trunc((1 - deviation(shares, n)) * MAX_NODE_SCORE);
}

/**
 * Rates how the Pod changes the balance of resources: 75 leaves it as it is.
 * Models: plugins/noderesources/balanced_allocation.go
 */
export function balancedAllocation(_: Handle, args: BalancedAllocationArgs): Plugin {
  const resources = args.resources.map((r) => r.name);
  const read = resources.map((name) => ({ name, real: true }));
  const amount = { allocatable: 0, allocated: 0, requested: 0 };
  const before = resources.map(() => 0);
  const after = resources.map(() => 0);
  return {
    name: NAME,
    inputs: requestInputs,
    preScore: (__, pod) => (asksNothing(pod, resources) ? SKIP : undefined),
    score(__, pod, node) {
      if (asksNothing(pod, resources)) return 0;
      let n = 0;
      for (let i = 0; i < read.length; i++) {
        readAmount(amount, pod, node, read[i]!);
        const { allocatable, allocated, requested } = amount;
        if (allocatable === 0) continue;
        before[n] = Math.min(1, allocated / allocatable);
        after[n++] = Math.min(1, requested / allocatable);
      }
      return HALF + Math.trunc((HALF + evenness(after, n) - evenness(before, n)) / 2);
    },
  };
}
