import { create } from 'zustand';
import { problemKey, useProblems } from '../../../base/stores/problemStore.ts';
import { ProblemText } from './ProblemText.tsx';

/** The keys of the callouts that found no room in the diagram. */
const useSpare = create<readonly string[]>(() => []);

/** Renders those callouts beside the diagram. Their octagons show where they belong. Problems of components have no place in it. */
export function SpareCallouts() {
  const keys = useSpare();
  return useProblems()
    .filter((problem) => problem.component ?? keys.includes(problemKey(problem)))
    .map((problem) => (
      <div key={problemKey(problem)} className={`problem framed problem-spare ${problem.tone}`}>
        <ProblemText problem={problem} />
      </div>
    ));
}

/** Names the callouts that are shown beside the diagram. */
export function setSpareCallouts(keys: readonly string[]): void {
  useSpare.setState(keys, true);
}
