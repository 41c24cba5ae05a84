import { selectorOf } from '../../../api/helpers/Selector.ts';
import type { CycleState } from '../../framework/CycleState.ts';
import type { Framework } from '../../framework/Framework.ts';
import type { Budget } from '../../framework/Listers.ts';
import type { NodeInfo } from '../../framework/NodeInfo.ts';
import type { PluginStatus } from '../../framework/PluginStatus.ts';
import { unresolvable } from '../../framework/PluginStatus.ts';
import type { PodInfo } from '../../framework/PodInfo.ts';

const NO_VICTIMS = unresolvable('', 'No preemption victims found for incoming pod');

/** The Pods to evict from a node. Models: extender/v1 Victims */
export interface Victims {
  /** Most important first. */
  readonly pods: readonly PodInfo[];
  readonly budgetViolations: number;
}

/** Orders by priority, then by earlier start. Models: scheduler util MoreImportantPod */
function moreImportant(a: PodInfo, b: PodInfo): number {
  if (a.priority !== b.priority) return b.priority - a.priority;
  return a.startTime < b.startTime ? -1 : a.startTime > b.startTime ? 1 : 0;
}

function covers(b: Budget, p: PodInfo): boolean {
  if (b.metadata?.namespace !== p.namespace) return false;
  const selector = selectorOf(b.spec?.selector);
  if (selector.empty || !selector.matches(p.labels)) return false;
  return b.status?.disruptedPods?.[p.name] === undefined;
}

/**
 * Splits Pods by whether evicting them, in this order, violates a budget.
 * Models: filterPodsWithPDBViolation
 */
function byBudget(pods: readonly PodInfo[], budgets: readonly Budget[]) {
  const left = budgets.map((b) => b.status?.disruptionsAllowed ?? 0);
  const violating: PodInfo[] = [];
  const other: PodInfo[] = [];
  for (const p of pods) {
    let oversteps = false;
    budgets.forEach((b, i) => {
      if (Object.keys(p.labels).length === 0 || !covers(b, p)) return;
      left[i] = left[i]! - 1;
      if (left[i]! < 0) oversteps = true;
    });
    (oversteps ? violating : other).push(p);
  }
  return { violating, other };
}

/**
 * Selects a node's victims: removes all lower-priority Pods, then adds them back one by one while
 * the Pod still fits, first those that would violate a budget. Works on copies of the node and
 * of the cycle's state.
 * Models: SelectVictimsOnNode
 */
export function selectVictims(
  f: Framework,
  original: CycleState,
  pod: PodInfo,
  { on, budgets }: { readonly on: NodeInfo; readonly budgets: readonly Budget[] },
): Victims | PluginStatus {
  const potential = on.pods.filter((p) => p.priority < pod.priority);
  if (potential.length === 0) return NO_VICTIMS;
  const node = on.clone();
  const cycle = original.clone();
  const filters = f.activeFilters(cycle, pod);
  const fits = () => f.runFiltersWithNominated(cycle, pod, node, filters);
  const remove = (p: PodInfo) => {
    node.removePod(p);
    f.removePod(cycle, pod, p, node);
  };
  for (const p of potential) remove(p);
  const refused = fits();
  if (refused) return refused;
  const victims: PodInfo[] = [];
  let budgetViolations = 0;
  const reprieve = (p: PodInfo): boolean => {
    node.addPod(p);
    f.addPod(cycle, pod, p, node);
    if (!fits()) return true;
    remove(p);
    victims.push(p);
    return false;
  };
  const { violating, other } = byBudget(potential.toSorted(moreImportant), budgets);
  for (const p of violating) if (!reprieve(p)) budgetViolations++;
  for (const p of other) reprieve(p);
  if (violating.length > 0 && other.length > 0) victims.sort(moreImportant);
  return { pods: victims, budgetViolations };
}
