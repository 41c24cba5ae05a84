import { afterAll, beforeAll, expect, it } from 'vitest';
import { Prng } from '../../../../engine/sim/Prng.ts';
import { Lecturer } from '../../../../tooling/testing/Lecturer.ts';
import { podWith, specWith, workloadWith } from '../../../../tooling/testing/SchedulingLab.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { chooseReadingSpeed } from '../../../base/stores/reading.ts';
import type { Beat } from '../../../base/stores/Scene.ts';

const lecturer = new Lecturer();

const SMALL = { cpu: '100m' };
const NAMES = ['a', 'b', 'c'];
const PLACES = /say\.(?:bind|second|rest(?!\.kubelet))/;
const WAITS = /say\.pending/;

function randomWorkload(random: Prng, name: string): object {
  const pick = <T>(...choices: T[]): T => choices[random.int(choices.length)]!;
  const term = {
    topologyKey: 'kubernetes.io/hostname',
    labelSelector: { matchLabels: { app: name } },
  };
  const spread = { ...term, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' };
  const apart = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  const spec = pick(
    specWith(SMALL),
    specWith({ cpu: pick('1', '3', '5') }),
    specWith(SMALL, { affinity: apart }),
    specWith(SMALL, {
      topologySpreadConstraints: [{ ...spread, nodeTaintsPolicy: pick('Honor', 'Ignore') }],
    }),
    specWith(SMALL, { nodeSelector: { [term.topologyKey]: pick('worker-2', 'missing') } }),
  );
  const kind = pick('Deployment', 'Deployment', 'ReplicaSet', 'Pod');
  return kind === 'Pod'
    ? podWith(name, spec)
    : workloadWith(name, pick(1, 2, 3, 4, 5, 7, 12, 60), spec, kind);
}

/** Adds up the Pods that some captions announce. A caption without a number announces one. */
function countTold(beats: readonly Beat[], captions: RegExp): number {
  return beats
    .filter(({ caption }) => captions.test(caption))
    .reduce((sum, { params }) => sum + Number(params['count'] ?? 1), 0);
}

/** Checks the story of a file whose workloads are named `a`, `b` and `c`. */
async function expectTrueCounts(objects: readonly object[]): Promise<void> {
  await lecturer.start();
  lecturer.apply(...objects);
  await lecturer.watch(60);
  const { beats } = lecturer;
  const pods = [...readCluster().pods.values()].filter(({ namespace }) => namespace === 'default');
  expect(pods.length).toBeGreaterThanOrEqual(objects.length);
  expect(lecturer.captions.join()).not.toMatch(/\d (?:new|unscheduled) Pods|\d sandboxes/);
  for (const workload of NAMES) {
    const message = [workload, ...lecturer.captions].join('\n');
    const told = beats.filter(({ params }) => String(params['pod']).startsWith(workload));
    const real = pods.filter(({ name }) => name.startsWith(workload));
    // The story goes straight to a later workload's rule.
    const { story, skipped } = usePlayback.getState();
    const first = story!.hops.find(
      ({ code, object }) => code === 'work.Decided' && object.startsWith(`default/${workload}`),
    );
    if (first && skipped.has(first.n)) continue;
    const waiting = real.filter(({ node }) => node === '').length;
    expect(countTold(told, PLACES), message).toBe(real.length - waiting);
    // The scene of the Pods that wait comes back after other captions.
    const refusals = told.filter(({ caption }) => WAITS.test(caption));
    expect(countTold(refusals.slice(-1), WAITS), message).toBe(waiting);
  }
}

beforeAll(() => chooseReadingSpeed('none'));
afterAll(() => chooseReadingSpeed('normal'));

it.each([
  ['two replicas', [workloadWith('a', 2, specWith(SMALL))]],
  ['four replicas of which one waits', [workloadWith('a', 4, specWith({ cpu: '3' }))]],
  ['replicas that are refused for seconds', [workloadWith('a', 60, specWith({ cpu: '5' }))]],
  [
    'workloads that are scheduled together',
    NAMES.map((name) => workloadWith(name, 25, specWith(SMALL))),
  ],
])('counts each Pod once in the story of %s', (_, objects) => expectTrueCounts(objects));

it.each([...Array(sweep(60, 4)).keys()])('counts each Pod of random file %i once', (seed) => {
  const random = new Prng(seed);
  const names = NAMES.slice(0, 1 + random.int(NAMES.length));
  return expectTrueCounts(names.map((name) => randomWorkload(random, name)));
});
