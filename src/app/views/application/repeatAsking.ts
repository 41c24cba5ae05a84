import { readCluster } from '../../base/stores/clusterStore.ts';

/** Repeats a question, with one in flight. Answers about a moment that was left are dropped. */
export function repeatAsking<T>(ask: () => Promise<T>, take: (answer: T) => void) {
  let state: 'idle' | 'asking' | 'outdated' | 'stopped' = 'idle';
  const settle = (answer: T | undefined, epoch: number): void => {
    if (state === 'stopped') return;
    const isOutdated = state === 'outdated';
    state = 'idle';
    if (answer !== undefined && epoch === readCluster().epoch) take(answer);
    if (isOutdated) refresh();
  };
  function refresh(): void {
    if (state === 'asking') state = 'outdated';
    if (state !== 'idle') return;
    state = 'asking';
    const { epoch } = readCluster();
    // A question fails when the cluster is replaced.
    ask().then(
      (answer) => settle(answer, epoch),
      () => settle(undefined, epoch),
    );
  }
  refresh();
  return { refresh, stop: (): void => void (state = 'stopped') };
}
