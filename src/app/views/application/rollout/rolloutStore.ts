import { create } from 'zustand';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { keepUnchanged } from '../keepUnchanged.ts';

interface RolloutState {
  /** The rollouts that last or have just ended, the oldest first. */
  readonly all: readonly Rollout[];
}

export const useRollouts = create<RolloutState>(() => ({ all: [] }));

/** Returns an id that differs from those of the workload's earlier rollouts. */
export function rolloutId({ key, to, revision }: Rollout): string {
  return `${key} ${revision || to}`;
}

/** Returns the rollout for the caption: the opened one, or else the newest, preferably one in progress. */
export function leadingRollout({ all }: RolloutState): Rollout | undefined {
  const opened = all.find((r) => r.key === useApplication.getState().rollout);
  return opened ?? all.findLast((r) => r.endedAt === 0) ?? all.at(-1);
}

/** Returns the rollout that is drawn in place of the diagram. */
export function useOpenedRollout(): Rollout | undefined {
  const key = useApplication((s) => s.rollout);
  return useRollouts((s) => s.all.find((r) => r.key === key));
}

/** Shows these rollouts. Those that did not change keep their identity. */
export function showRollouts(all: readonly Rollout[]): void {
  useRollouts.setState((s) => keepUnchanged(s, { ...s, all }), true);
}
