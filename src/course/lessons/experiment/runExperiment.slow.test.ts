import { expect, onTestFinished, test, vi } from 'vitest';
import { everyKind } from '../../../clients/kubectl/resources/customKinds.ts';
import type { ToWorker } from '../../../protocol/messages.ts';
import type { TimeView } from '../../../protocol/timeAnswer.ts';
import { scenarioConfig } from '../../scenarios/scenarios.ts';
import { SUPPLIES } from '../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../tooling/testing/experiments/HostWorker.ts';
import { smallExperiment } from '../../../tooling/testing/experiments/smallExperiment.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { runExperiment } from './runExperiment.ts';
import { TrialPort } from './TrialPort.ts';

const worker = new HostWorker();
const APPLIED = { steps: [{ apply: 'web.yaml' }, { run: 'kubectl rollout status deploy/web' }] };

function run(fields: object, options: object = {}) {
  return runExperiment(
    smallExperiment(fields),
    { replicas: '2' },
    { ...SUPPLIES, worker, ...options },
  );
}

const running = (...lines: readonly string[]) => ({
  label: 'Run',
  steps: lines.map((line) => ({ run: line })),
});
const hashOf = (used: HostWorker) => new TrialPort(used).order({ ask: 'hash' });

/** Receives each message only after several slices of work. */
class DistantWorker extends HostWorker {
  #queue = Promise.resolve();

  override post(message: ToWorker): void {
    this.#queue = this.#queue.then(async () => {
      for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
      super.post(message);
    });
  }
}

test('[WX2] concurrent commands give the same state however fast messages travel', async () => {
  const fields = {
    start: APPLIED,
    action: running(
      'kubectl delete pod --all & sleep 1; kubectl scale deploy/web --replicas=3 & kubectl get pods; wait',
      'kubectl wait --for=condition=Ready pod --all --timeout=30s',
    ),
    duration: '1s',
  };
  const distant = new DistantWorker();
  const near = await run(fields);
  const far = await run(fields, { worker: distant });
  expect(near.values).toMatchObject({ readyPods: 3, fewestReady: 0, restarts: 0 });
  expect(far.time!.recording).toEqual(near.time!.recording);
  expect(await hashOf(distant)).toBe(await hashOf(worker));
});

test('[WX1] five seeds differ from a snapshot too, and each repeats itself', async () => {
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: scenarioConfig('lesson', 1), paused: true });
  await world.run('kubectl create deployment web --image=nginx:1.27');
  await world.advance(10);
  const snapshot = await world.order({ ask: 'snapshot' });
  const own = new HostWorker();
  const waits = [];
  for (const variation of [0, 1, 2, 3, 4, 2]) {
    const { time } = await run(
      { action: running('kubectl delete pod --all') },
      { snapshot, variation, worker: own },
    );
    waits.push(time!.recording!.pods[1]!.ready[0]!.from - time!.recording!.zero);
  }
  expect(new Set(waits).size).toBe(5);
  expect(waits[5]).toBe(waits[2]);
});

test('[WX3] a run reports its parts while it is computed, and covers its whole duration', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const slow = new HostWorker();
  const send = slow.send.bind(slow);
  slow.send = (message) => {
    send(message);
    setImmediate(() => vi.isFakeTimers() && parts.length < 5 && vi.advanceTimersByTime(250));
  };
  const parts: TimeView[] = [];
  const fields = {
    action: { label: 'Apply', steps: [{ wait: '1s' }, { apply: 'web.yaml' }] },
    duration: '39s',
  };
  const { time } = await run(fields, {
    worker: slow,
    onProgress: (_: number, part: TimeView) => parts.push(part),
  });
  const { from, zero, until, isStill } = time!.recording!;
  expect([zero - from, Math.round((until - zero) / 1e6), isStill]).toEqual([2e6, 40, true]);
  expect(parts[0]!.progress).toBeLessThan(1);
  expect(parts[0]!.recording!.until).toBeLessThan(until);
  expect((await run(fields)).time!.recording).toEqual(time!.recording);
});

test('the first sentence whose conditions all hold is chosen and filled in', async () => {
  const wrong = [
    { atLeast: 3 },
    { atMost: 1 },
    { equals: 1 },
    { equals: 2, chosen: { replicas: 1 } },
    { picture: 'restarts', atLeast: 1 },
    { note: 'preStop' },
    { check: { get: 'pods', same: true } },
  ];
  const when = {
    atLeast: 2,
    atMost: 2,
    noNote: 'preStop',
    check: { get: 'deploy/web', same: true },
  };
  const result = await run({
    start: APPLIED,
    action: running('kubectl delete pod --all'),
    let: { name: { get: 'deployments' } },
    goal: { text: 'three Pods', when: { atLeast: 3 }, solution: { replicas: 3 } },
    sentences: [
      ...wrong.map((each) => ({ when: each, text: JSON.stringify(each) })),
      { when, text: '${{ name }} has ${{ value }} Pods' },
      { when, text: 'too late' },
    ],
  });
  expect(result).toMatchObject({
    sentence: 'web has 2 Pods',
    meetsGoal: false,
    measure: { value: 2, outcome: { tone: 'warning' } },
  });
});

test('a workload that never gets ready has no time until ready', async () => {
  const { values, measure } = await run({
    action: running('kubectl create deployment web --image=ubuntu'),
    duration: '30s',
    measure: 'auto',
  });
  expect(values['timeUntilReady']).toBe(Infinity);
  expect(values['restarts']).toBeGreaterThan(0);
  expect(measure.value).toBe(values['restarts']);
});

test('a run leaves no files, namespace or kinds behind', async () => {
  const definition = JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'quokkas.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'quokkas', kind: 'Quokka' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object' } },
        },
      ],
    },
  });
  const action = running(
    'test ! -e crd.json && test -e web.yaml && kubectl get service kubernetes',
    `echo '${definition}' > crd.json`,
    'kubectl apply -f crd.json && sleep 1 && kubectl get quokkas',
    'rm web.yaml && kubectl config set-context --current --namespace=kube-system',
  );
  const kinds = everyKind();
  await run({ action, duration: '0s' });
  const hash = await hashOf(worker);
  await run({ action, duration: '0s' });
  expect(await hashOf(worker)).toBe(hash);
  expect(everyKind()).toEqual(kinds);
});

test('a step cannot download anything', async () => {
  const fetched = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('fetched'));
  onTestFinished(() => fetched.mockRestore());
  await expect(
    run({ action: running('kubectl apply -f https://files.invalid/app.yaml') }),
  ).rejects.toMatchObject({ reason: 'step' });
  expect(fetched).not.toHaveBeenCalled();
});

test('a command that never ends is stopped', async () => {
  // An hour passes quickly when nothing runs.
  const steps = [
    { fault: { kind: 'stop', target: 'cp-1 worker-1 worker-2 worker-3', how: 'power' } },
    { run: 'sleep 86400' },
  ];
  await expect(run({ start: { steps } })).rejects.toMatchObject({ reason: 'endless' });
});

const NO_FAILURES = {
  measure: 'failedRequests',
  duration: '3s',
  goal: { text: 'no failures', when: { atMost: 0 }, solution: { replicas: 3 } },
};

test.each([
  'Deployment/default/wbe',
  'Deployment/shop/web',
  'Deploymnet/default/web',
  'Node/wroker-1',
])('the missing subject %s is no success', async (subject) => {
  const result = await run({ ...NO_FAILURES, picture: { show: 'time', subject } });
  expect(result).toMatchObject({ meetsGoal: false, measure: { outcome: { tone: 'warning' } } });
  expect(JSON.stringify(result.sentence)).toContain(subject);
});

test('a subject without Pods is not missing', async () => {
  const picture = { show: 'time', subject: 'Node/worker-1' };
  expect((await run({ ...NO_FAILURES, picture, action: running('true') })).meetsGoal).toBe(true);
});

test('a load that never arrives gets a warning, unless the file expects that', async () => {
  const load = 'http://wbe:80';
  const loaded = (steps: readonly object[], tone = 'good') =>
    run({
      ...NO_FAILURES,
      start: { steps },
      sentences: [{ when: { atMost: 0 }, text: 'own', tone }],
    });
  const result = await loaded([{ load }]);
  expect(result).toMatchObject({ meetsGoal: false, heading: { en: 'No requests arrived' } });
  expect(JSON.stringify(result.sentence)).toContain(load);
  expect((await loaded([{ load }], 'bad')).sentence).toBe('own');
  expect((await loaded([{ load, mayFail: true }])).sentence).toBe('own');
  expect((await loaded([{ load }, { stopLoad: true }])).sentence).toBe('own');
});

test.each(['note', 'noNote'])('a misspelled %s is an error', async (field) => {
  await expect(run({ sentences: [{ when: { [field]: 'probeKils' }, text: 'a' }] })).rejects.toThrow(
    'probeKils → probeKills',
  );
});
