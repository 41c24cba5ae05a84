import i18next from 'i18next';
import { afterEach, expect, it } from 'vitest';
import { Lecturer } from '../../../tooling/testing/Lecturer.ts';
import { podWith, specWith, workloadWith } from '../../../tooling/testing/SchedulingLab.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { translate } from '../kit/translate.ts';
import { symptomOf } from '../story/symptomOf.ts';
import { usePlayback } from './playback.ts';
import { replayStory } from './replay.ts';
import { hopSentence } from './useSay.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const OPENING = ['authenticates', 'etcd saves', 'unscheduled', 'highest score'];

const term = (app: string, topologyKey = HOST) => ({
  topologyKey,
  labelSelector: { matchLabels: { app } },
});
const nodes = (key: string, value: string) => ({
  matchExpressions: [{ key, operator: 'In', values: [value] }],
});
const required = (field: string, rule: object) => ({ affinity: { [field]: { [REQUIRED]: rule } } });
const preferred = (field: string, rule: object) => ({
  affinity: { [field]: { [PREFERRED]: [{ weight: 50, ...rule }] } },
});
const spread = (whenUnsatisfiable: string, key = ZONE) => ({
  topologySpreadConstraints: [{ ...term('web', key), maxSkew: 1, whenUnsatisfiable }],
});
const object = (apiVersion: string, kind: string, name: string, rest: object) => ({
  apiVersion,
  kind,
  metadata: { name },
  ...rest,
});
const sized = (requests: object) => specWith(requests);
const ruled = (more: object, container = {}) => specWith({}, more, container);

const UBUNTU = podWith('ubuntu', ruled({}));
const HIGH = object('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 1000 });
const CLAIM = { storageClassName: '', accessModes: ['ReadWriteOnce'] };
const ZONAL_VOLUME = [
  object('v1', 'PersistentVolume', 'disk', {
    spec: {
      ...CLAIM,
      capacity: { storage: '1Gi' },
      hostPath: { path: '/data' },
      nodeAffinity: { required: { nodeSelectorTerms: [nodes(ZONE, 'zone-b')] } },
    },
  }),
  object('v1', 'PersistentVolumeClaim', 'data', {
    spec: { ...CLAIM, resources: { requests: { storage: '1Gi' } } },
  }),
];
const MANY = Object.fromEntries(
  'abcdefgh'.split('').map((key) => [`example.com/${key}`, 'enabled']),
);

/** The words of a caption, the Pod's spec, and the objects that precede it in the file. */
const RULES: readonly (readonly [RegExp, object, (readonly object[])?])[] = [
  [/labeled disktype=ssd/, ruled({ nodeSelector: { disktype: 'ssd' } })],
  [/hostname=worker-2/, ruled({ nodeSelector: { [HOST]: 'worker-2' } })],
  [/example.com\/a=enabled/, ruled({ nodeSelector: MANY })],
  [/nodeName: worker-1/, ruled({ nodeName: 'worker-1' })],
  [/nodeName: absent/, ruled({ nodeName: 'absent' })],
  [
    /node affinity requires disktype in \(ssd\)/,
    ruled(required('nodeAffinity', { nodeSelectorTerms: [nodes('disktype', 'ssd')] })),
  ],
  [
    /Preferred node affinity .* disktype in \(ssd\)/,
    ruled(preferred('nodeAffinity', { preference: nodes('disktype', 'ssd') })),
  ],
  [/same hostname .* app=ubuntu/, ruled(required('podAffinity', [term('ubuntu')]))],
  [/app=ubuntu/, ruled(required('podAffinity', [term('ubuntu')])), [UBUNTU]],
  [/anti-affinity .* app=web .* hostname/, ruled(required('podAntiAffinity', [term('web')]))],
  [/zone .* app=db/, ruled(preferred('podAffinity', { podAffinityTerm: term('db', ZONE) }))],
  [/hostname .* app=web/, ruled(preferred('podAntiAffinity', { podAffinityTerm: term('web') }))],
  [/app=web .*by zone/, ruled(spread('DoNotSchedule'))],
  [/zone with fewer app=web/, ruled(spread('ScheduleAnyway'))],
  [/with the label rack…\.$/, ruled(spread('DoNotSchedule', 'rack$t(story:idle){{pod}}'))],
  [/toleration dedicated=gpu/, ruled({ tolerations: [{ key: 'dedicated', value: 'gpu' }] })],
  [/tolerates the taint .*control-plane/, ruled({ tolerations: [{ operator: 'Exists' }] })],
  [/more CPU/, sized({ cpu: '50' })],
  [/nvidia.com\/gpu/, sized({ 'nvidia.com/gpu': '1' })],
  [/host port 8080/, ruled({}, { ports: [{ containerPort: 80, hostPort: 8080 }] })],
  [/Its PriorityClass high/, ruled({ priorityClassName: 'high' }), [HIGH]],
  [/gate example.com\/wait/, ruled({ schedulingGates: [{ name: 'example.com/wait' }] })],
  [
    /volume for data/,
    ruled({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] }),
    ZONAL_VOLUME,
  ],
];

const lecturer = new Lecturer();
const story = (): string => lecturer.captions.join('\n');
const openingTold = (): string[] => OPENING.filter((words) => story().includes(words));

async function expectWithinThree(words: RegExp, objects: readonly object[]): Promise<void> {
  lecturer.apply(...objects);
  const isTold = (): boolean => lecturer.captions.some((caption) => words.test(caption));
  await lecturer.watch(15, isTold);
  expect(isTold(), story()).toBe(true);
  expect(lecturer.captions.length, story()).toBeLessThanOrEqual(3);
}

afterEach(() => i18next.changeLanguage('en'));

const CASES = RULES.flatMap(([words, spec, before = []], i) => {
  const forms = [podWith('web', spec), workloadWith('web', 3, spec)];
  return sweep(forms, [forms[i % 2]!]).map((form) => ({ words, objects: [...before, form] }));
});

it.each(CASES)('a first paste says $words within three captions', async ({ words, objects }) => {
  await lecturer.startFirstVisit();
  await expectWithinThree(words, objects);
  expect(usePlayback.getState().skipped.size).toBeGreaterThan(0);
  await i18next.changeLanguage('ko');
  const hop = usePlayback.getState().story!.hops.find(({ code }) => code.startsWith('pod.'));
  const { caption, params } = lecturer.beats.at(-1) ?? {};
  const korean = caption ? translate(caption, params) : hopSentence(hop!);
  expect(korean).toContain(
    String(params?.['short'] ?? params?.['subject'] ?? hop?.params['value']),
  );
  expect(korean).not.toMatch(/\{\{|\[|\$t|``/);
  if (hop) expect(hopSentence(symptomOf(hop))).not.toContain(hop.params['value']);
});

it('a first paste reaches the replicas that do not fit', async () => {
  await lecturer.startFirstVisit();
  await expectWithinThree(/more CPU/, [workloadWith('web', 6, sized({ cpu: '3' }))]);
});

it('a first paste reaches its preemption', async () => {
  await lecturer.start();
  lecturer.apply(workloadWith('low', 4, sized({ cpu: '3' })));
  await lecturer.watch(40, () => story().includes('is running'));
  lecturer.forgetTold();
  const urgent = podWith('urgent', specWith({ cpu: '3' }, { priorityClassName: 'high' }));
  await expectWithinThree(/preempted .* PriorityClass high/, [HIGH, urgent]);
});

it('a first paste offers the opening, which then plays', async () => {
  await lecturer.startFirstVisit();
  await expectWithinThree(/app=web/, [podWith('web', ruled(spread('DoNotSchedule')))]);
  expect(openingTold()).toEqual([]);
  replayStory();
  await lecturer.watch(40, () => story().includes('highest score'));
  expect(openingTold()).toEqual(OPENING);
});

it.each([
  ['a plain Pod', podWith('web', ruled({}))],
  ['a Pod whose requests fit', podWith('web', sized({ cpu: '3' }))],
  ['a Pod for Linux', podWith('web', ruled({ nodeSelector: { 'kubernetes.io/os': 'linux' } }))],
])('%s is told in full', async (_, pod) => {
  await lecturer.startFirstVisit();
  lecturer.apply(pod);
  await lecturer.watch(40, () => story().includes('is assigned'));
  expect(openingTold().slice(0, 3)).toEqual(OPENING.slice(0, 3));
  expect(usePlayback.getState().skipped.size).toBe(0);
});

it('a rule of the wrong type gets the refusal of the API server', async () => {
  await lecturer.startFirstVisit();
  await expectWithinThree(/could not decode/, [podWith('web', ruled({ tolerations: 1 }))]);
});
