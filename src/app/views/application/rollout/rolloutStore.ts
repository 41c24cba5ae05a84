import { create } from 'zustand';
import type { Rollout } from '../../../../protocol/rollout.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { useApplication } from '../applicationStore.ts';
import { keepUnchanged } from '../keepUnchanged.ts';

interface RolloutState {
  /** The rollouts that last or have just ended, the oldest first. */
  readonly all: readonly Rollout[];
  /** Ids of those whose panel was closed. */
  readonly closed: readonly string[];
}

export const useRollouts = create<RolloutState>(() => ({ all: [], closed: [] }));

/** Returns an id that differs from those of the workload's earlier rollouts. */
export function rolloutId({ key, to, revision }: Rollout): string {
  return `${key} ${revision || to}`;
}

/** Returns the rollout for the panel and the caption: the newest, and one that lasts before others. */
export function leadingRollout({ all, closed }: RolloutState): Rollout | undefined {
  const open = all.filter((r) => !closed.includes(rolloutId(r)));
  return open.findLast((r) => r.endedAt === 0) ?? open.at(-1);
}

/** Returns whether a rollout is stuck. A problem of a new Pod is its cause, and so hides `rollout-stuck`. */
export function isStuck(problems: readonly Finding[], workload: string): boolean {
  const rollout = useRollouts.getState().all.findLast((r) => r.key === workload);
  // Problems arrive later than rollouts, so at first they are those of the template before.
  const hash = rollout?.sets.find((set) => set.isNew)?.hash ?? '';
  const own = problems.filter((p) => p.at === workload && p.pods.some((pod) => pod.includes(hash)));
  if (own.length === 0 || rollout?.revision === 0) return false;
  const all = useApplication.getState().facts?.namespaces.flatMap((n) => n.workloads);
  const pods = all?.find((w) => w.key === workload)?.pods ?? [];
  const waiting = new Set(pods.flatMap((p) => (p.updated && p.class !== 'good' ? p.key : [])));
  return own.some((p) => p.id === 'rollout-stuck' || p.pods.some((pod) => waiting.has(pod)));
}

/** Shows these rollouts. Those that did not change keep their identity. */
export function showRollouts(all: readonly Rollout[]): void {
  useRollouts.setState((s) => keepUnchanged(s, { ...s, all }), true);
}

/** Closes the panel of a rollout for good. */
export function closeRollout(rollout: Rollout): void {
  useRollouts.setState((s) => ({ closed: [...s.closed, rolloutId(rollout)] }));
}
