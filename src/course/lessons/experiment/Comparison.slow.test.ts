import { expect, onTestFinished, test } from 'vitest';
import type { ToPage, ToWorker } from '../../../protocol/messages.ts';
import { stateWhen, SUPPLIES } from '../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../tooling/testing/experiments/HostWorker.ts';
import { smallExperiment } from '../../../tooling/testing/experiments/smallExperiment.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { Comparison } from './Comparison.ts';
import type { ComparisonState } from './ExperimentRun.ts';

class CountingWorker extends HostWorker {
  /** The variation of each run that was started. */
  readonly started: number[] = [];
  onRequest: (() => void) | undefined;

  override post(message: ToWorker): void {
    if (message.type === 'order' && message.order.ask === 'startTrial')
      this.started.push(message.order.variation);
    if (message.type === 'call') this.onRequest?.();
    super.post(message);
  }

  nextRequest(): Promise<void> {
    return new Promise((resolve) => (this.onRequest = resolve));
  }
}

function open(fields?: object, supplies = SUPPLIES) {
  const workers: CountingWorker[] = [];
  const startWorker = () => workers[workers.push(new CountingWorker()) - 1]!;
  const comparison = new Comparison(smallExperiment(fields), { ...supplies, startWorker });
  onTestFinished(() => comparison.close());
  return { comparison, workers };
}

const isDrawn = ({ before, after = before }: ComparisonState): boolean =>
  after.status !== 'running';
const onlyIf = (run: string, mayFail = false) => ({ start: { steps: [{ run, mayFail }] } });

test('Before stays, a click cancels the run in progress, and the other seeds follow', async () => {
  const { comparison, workers } = open();
  comparison.show({});
  const { before } = await stateWhen(comparison, isDrawn);
  const worker = workers[0]!;
  await worker.nextRequest();
  comparison.show({}, { replicas: '2' });
  await worker.nextRequest();
  comparison.show({}, { replicas: '3' });
  expect(await stateWhen(comparison, isDrawn)).toMatchObject({
    after: { outcome: { says: { en: '3 of 3 ready' } } },
    difference: 'checking',
  });
  const checked = await stateWhen(comparison);
  expect(checked.difference).toBe('clear');
  expect(checked.before.time).toBe(before.time);
  expect(worker.started).toEqual([0, 1, 0, 0, 1, 2, 3, 4, 1, 2, 3, 4]);
  expect(workers).toHaveLength(1);
});

test('the shared moment replays to the cluster of After', async () => {
  const { comparison } = open({
    action: {
      label: 'Apply',
      steps: [{ run: 'kubectl apply -f web.yaml && kubectl rollout status deploy/web' }],
    },
  });
  comparison.show({}, { replicas: '2' });
  const { input, hash, pods } = await comparison.sharedMoment();
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: input.config, input });
  expect(await world.order({ ask: 'hash' })).toBe(hash);
  expect(Object.keys(pods!)).toHaveLength(2);
});

test('a failed step is reported with its output, and the other side still runs', async () => {
  const { comparison } = open(onlyIf('test ${{ replicas }} = 2 || kubectl get pod nobody'));
  comparison.show({}, { replicas: '2' });
  const { before, after } = await stateWhen(comparison, isDrawn);
  expect(before).toMatchObject({ status: 'failed', error: { canRetry: false } });
  expect(before.error!.detail).toContain('pods "nobody" not found');
  expect(after!.status).toBe('done');
});

test.each<[ToPage, string]>([
  [{ type: 'crash', message: 'out of memory', keyframe: -1 }, 'stopped unexpectedly'],
  [{ type: 'unloaded', message: 'offline' }, 'could not be downloaded'],
])('after %j a retry uses a new worker', async (message, words) => {
  const { comparison, workers } = open(onlyIf('kubectl get pods', true));
  comparison.show({});
  await workers[0]!.nextRequest();
  workers[0]!.send(message);
  expect((await stateWhen(comparison)).before.error!.says.en).toContain(words);
  await expect(comparison.sharedMoment()).rejects.toThrow(words);
  comparison.retry();
  expect((await stateWhen(comparison, isDrawn)).before.status).toBe('done');
  expect(workers.map(({ hasEnded }) => hasEnded)).toEqual([true, false]);
});

test('a missing shell is not taken for a step that may fail', async () => {
  const fetchCode = () =>
    Promise.reject(Object.assign(new Error('offline'), { code: 'NotLoaded' }));
  const { comparison } = open(onlyIf('kubectl get pods', true), { ...SUPPLIES, fetchCode });
  comparison.show({});
  expect((await stateWhen(comparison)).before.error!.says.en).toContain('could not be downloaded');
});

test('closing ends the worker in the middle of a run, and it can be opened again', async () => {
  const { comparison, workers } = open();
  comparison.show({});
  await workers[0]!.nextRequest();
  const moment = comparison.sharedMoment();
  comparison.close();
  expect(workers[0]!.hasEnded).toBe(true);
  comparison.show({});
  await expect(moment).rejects.toThrow('no cluster');
  expect((await stateWhen(comparison, isDrawn)).before.status).toBe('done');
});
