import { useCluster } from '../stores/clusterStore.ts';
import { useCausesHidden } from '../stores/lessonStore.ts';
import { endExamination, setProblems, useExamination } from '../stores/problemStore.ts';
import { useTime } from '../stores/timeStore.ts';
import { followPuzzle } from './followPuzzle.ts';
import { session } from './session.ts';

/** Time between two questions while the clock moves, ms. */
const APART_MS = 500;

async function examine(): Promise<void> {
  await followPuzzle();
  if (useCausesHidden.getState()) return;
  const before = useExamination.getState();
  const ask = before === 'requested' ? 'problems' : 'followedProblems';
  const found = await session.order({ ask }).catch(() => undefined);
  if (!found || useCausesHidden.getState() || useExamination.getState() !== before) return;
  endExamination(found);
}

/** Keeps `useProblems` current, with one question in flight at a time. Called once. */
export function followProblems(): void {
  let pending = false;
  let outdated = false;
  let timer: number | undefined;
  const refresh = async (): Promise<void> => {
    if (useCausesHidden.getState()) setProblems([]);
    outdated = pending;
    if (pending) return;
    pending = true;
    await examine();
    pending = false;
    if (outdated) void refresh();
  };
  const refreshSoon = (): void => {
    timer ??= window.setTimeout(() => {
      timer = undefined;
      void refresh();
    }, APART_MS);
  };
  useCausesHidden.subscribe(() => void refresh());
  useExamination.subscribe((state) => state === 'requested' && void refresh());
  useTime.subscribe((now, was) => now.now !== was.now && refreshSoon());
  useCluster.subscribe((now, was) => now.epoch !== was.epoch && void refresh());
  void refresh();
}
