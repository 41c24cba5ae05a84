import { create } from 'zustand';
import { reveal } from '../../../base/kit/reveal.ts';
import { useCurrentProblem, useProblems } from '../../../base/stores/problemStore.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import { LiveProblem } from './LiveProblem.tsx';

/** The keys of the callouts that found no room in the diagram. */
const useSpare = create<readonly string[]>(() => []);

/** Renders those callouts beside the diagram. Their octagons show where they belong. Problems of components have no place in it. `all`: the diagram is not shown. */
export function SpareCallouts({ all }: { readonly all: boolean }) {
  const keys = useSpare();
  const current = useCurrentProblem((s) => s.key);
  return useProblems()
    .filter((problem) => all || (problem.component ?? keys.includes(problemKey(problem))))
    .map((problem) => (
      <div
        key={problemKey(problem)}
        ref={problemKey(problem) === current ? reveal : undefined}
        className={`prose problem framed problem-spare ${problem.tone}`}
      >
        <LiveProblem problem={problem} />
      </div>
    ));
}

/** Names the callouts that are shown beside the diagram. */
export function setSpareCallouts(keys: readonly string[]): void {
  useSpare.setState(keys, true);
}
