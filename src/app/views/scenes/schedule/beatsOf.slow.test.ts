import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import type { SchedulingAnswer } from '../../../../protocol/scheduling.ts';
import {
  podWith,
  SchedulingLab,
  specWith,
  workloadWith,
} from '../../../../tooling/testing/SchedulingLab.ts';
import { translate } from '../../../base/kit/translate.ts';
import { beatsOf } from './beatsOf.ts';
import schedule from './schedule.en.json';
import type { Show } from './Show.ts';
import { showOf } from './Show.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const SMALL = { cpu: '100m' };
const labelSelector = { matchLabels: { app: 'web' } };
const APART = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOSTNAME, labelSelector }],
    },
  },
};

const shown = (answer: SchedulingAnswer): Show =>
  showOf(answer, { brief: false, withFixes: false });
const captions = (show: Show): string[] => beatsOf(show).map((b) => translate(b.caption, b.params));

beforeAll(async () => {
  await i18next.init({
    lng: 'en',
    resources: { en: { schedule } },
    keySeparator: false,
    interpolation: { escapeValue: false },
  });
  i18next.services.formatter?.add('grouped', String);
});

it.each([2, 3])('names the spread constraint that places replicas in %i zones', (zones) => {
  const topologyKey = 'topology.kubernetes.io/zone';
  const workers = Array.from({ length: zones }, (_, i) => ({ labels: { [topologyKey]: `z${i}` } }));
  const lab = new SchedulingLab(1, workers);
  const constraint = {
    labelSelector,
    topologyKey,
    maxSkew: 1,
    nodeTaintsPolicy: 'Honor',
    whenUnsatisfiable: 'DoNotSchedule',
  };
  const spec = specWith(SMALL, { topologySpreadConstraints: [constraint] });
  const show = shown(lab.ask(lab.create(workloadWith('web', 6, spec))));
  const used = show.first.winner!.name;
  const [second, rest] = captions(show).slice(-2);
  expect(second).toContain(`spread constraint now rules out ${used}`);
  expect(captions(show)[2]).toContain('The spread constraint allows any of them');
  expect(rest).toContain('distributes them by `zone`');
});

it.each([
  ['Anti-affinity', specWith(SMALL, APART)],
  ['host port', specWith(SMALL, {}, { ports: [{ containerPort: 80, hostPort: 80 }] })],
  ['resource requests', specWith({ cpu: '3' })],
])('says what keeps the second replica off the node of the first: %s', (reason, spec) => {
  const lab = new SchedulingLab();
  const show = shown(lab.ask(lab.create(workloadWith('web', 3, spec))));
  const [second, rest] = captions(show).slice(-2);
  expect(second).toContain(`${show.first.winner!.name} is now ruled out`);
  expect(second).toContain(reason);
  expect(rest).not.toContain('constraint');
});

it('explains a win on balance by the change, since the winner can end up less balanced', () => {
  const lab = new SchedulingLab(1, 2);
  const on = (node: string) => ({ nodeSelector: { [HOSTNAME]: node } });
  lab.create(podWith('a', specWith({ cpu: '2', memory: '128Mi' }, on('worker-1'))));
  lab.create(podWith('b', specWith({ cpu: '1', memory: '2Gi' }, on('worker-2'))));
  const show = shown(lab.ask(lab.create(podWith('c', specWith({ ...SMALL, memory: '1Gi' })))));
  expect(captions(show)[2]).toMatch(/worker-1 wins .* Adding this Pod has a better effect/);
});
