import type { Application, AppWorkload } from '../../../../../protocol/application.ts';
import type { Changes } from '../layout/Changes.ts';
import { tilesMaxOf } from '../layout/Slots.ts';

export const workloadsOf = ({ namespaces }: Application): AppWorkload[] =>
  namespaces.flatMap(({ workloads }) => workloads);

/** Returns the workloads of a state with their deleted Pods, which keep their slots while the card has room for all. */
export function withGonePods(
  state: Application,
  earlier: Application | undefined,
  { objects }: Changes,
): AppWorkload[] {
  const workloads = workloadsOf(state);
  if (!earlier || objects.size === 0) return workloads;
  const present = new Set(workloads.flatMap(({ pods }) => pods.map(({ key }) => key)));
  const former = new Map(workloadsOf(earlier).map(({ key, pods }) => [key, pods]));
  return workloads.map((w) => {
    const gone = (former.get(w.key) ?? []).filter(
      ({ key }) => objects.has(key) && !present.has(key),
    );
    const fits = Math.max(w.pods.length, w.wanted) + gone.length <= tilesMaxOf(w);
    return fits ? { ...w, pods: [...gone, ...w.pods] } : w;
  });
}
