import type { Finding } from '../../../../protocol/problems.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import { nameInKey } from '../diagram/layout/keys.ts';

/** Returns whether a problem keeps a rollout from going on. */
export function isStuck(problems: readonly Finding[], rollout: Rollout | undefined): boolean {
  if (!rollout || rollout.endedAt > 0 || rollout.revision === 0) return false;
  // Problems arrive later than rollouts, so at first they are those of the previous template.
  const pods = rollout.sets.find((set) => set.isNew)?.pods ?? [];
  const waiting = new Set(pods.flatMap((pod) => (pod.class === 'good' ? [] : pod.name)));
  const waitsForOldPods = rollout.key.startsWith('StatefulSet/');
  return problems.some(
    (problem) =>
      problem.at === rollout.key &&
      ((waitsForOldPods && problem.id === 'rollout-stuck') ||
        problem.pods.some((pod) => waiting.has(nameInKey(pod)))),
  );
}
