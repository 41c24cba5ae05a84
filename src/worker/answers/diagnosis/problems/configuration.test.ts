import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import { aged, ago, event, object, real } from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import {
  CONTAINER,
  SPEC,
  unready,
  waiting,
  workload,
} from '../../../../tooling/testing/diagnosis/workloads.ts';

const variable = (key = 'MODE', source = 'configMapKeyRef', name = 'settings') => ({
  name: key,
  valueFrom: { [source]: { name, key } },
});
const reading = (env: object[] = [variable()], shape: Shape = {}) =>
  workload({ container: { env }, ...shape });
const configMap = (data: object, name = 'settings', patch: object = {}) =>
  object('ConfigMap', name, { data }, patch);
const mounting = (volume: object, shape: Shape = {}) =>
  workload({
    container: { volumeMounts: [{ name: 'files', mountPath: '/files' }] },
    spec: { volumes: [{ name: 'files', ...volume }] },
    ...shape,
  });
const refused = (message: string) =>
  reading([variable()], {
    pods: [waiting('CreateContainerConfigError', message), waiting('ContainerCreating', 'later')],
  });
const job = (argument: string, shape: Shape = {}) =>
  workload({
    kind: 'Job',
    name: 'setup',
    container: { args: ['create', argument] },
    others: [{ name: 'logs' }],
    ...shape,
  });
const REFERENCE = `${CONTAINER}.env[0].valueFrom.configMapKeyRef`;
const SECOND_NAME = `${CONTAINER}.env[1].valueFrom.configMapKeyRef.name`;
const SIMILAR = {
  says: 'There is no ConfigMap settings. Did you mean setting?',
  identity: 'Deployment/web ConfigMap/settings',
};

describeRule('config-missing', {
  usual: {
    object: 'Deployment/web',
    field: `${REFERENCE}.name`,
    says: 'There is no ConfigMap settings.',
    other: 'ConfigMap/settings',
    identity: 'ConfigMap/settings',
    pods: 'web-0',
  },
  reports: {
    'the ConfigMap of a variable': [reading()],
    'the Secret of a volume': [
      mounting({ secret: { secretName: 'login' } }),
      {
        field: `${SPEC}.volumes[0].secret.secretName`,
        says: 'There is no Secret login.',
        other: 'Secret/login',
        identity: 'Secret/login',
      },
    ],
    'each use of a mistyped name, and fixes only those': [
      [
        reading([
          variable(),
          variable('SIZE'),
          variable('KEY', 'secretKeyRef'),
          variable('ZONE', 'configMapKeyRef', 'zones'),
        ]),
        configMap({ MODE: '', SIZE: '' }, 'setting'),
        configMap({}, 'zones'),
        object('Secret', 'settings'),
      ],
      { ...SIMILAR, fix: `Use setting: set "setting", set ${SECOND_NAME} "setting"` },
      {
        ...SIMILAR,
        field: SECOND_NAME,
        fix: `Use setting: set ${REFERENCE}.name "setting", set "setting"`,
      },
    ],
    'no similar name that lacks a variable': [
      [reading([variable(), variable('SIZE')]), configMap({ MODE: '' }, 'setting')],
      {},
      { field: SECOND_NAME },
    ],
    'no similar name that lacks a file': [
      [
        mounting({ configMap: { name: 'settings', items: [{ key: 'a' }, { key: 'b' }] } }),
        configMap({ a: '' }, 'setting'),
      ],
      { field: `${SPEC}.volumes[0].configMap.name` },
    ],
    'no fix for a StatefulSet': [
      [reading([variable()], { kind: 'StatefulSet' }), configMap({ MODE: '' }, 'setting')],
      { ...SIMILAR, object: 'StatefulSet/web', identity: 'StatefulSet/web ConfigMap/settings' },
    ],
    'a name that a running Job does not have': [[reading(), job('--name=settings-2')]],
    'a Job with its own account that a stand-in has played': [
      [
        reading(),
        job('', { container: { image: 'acme/setup' }, spec: { serviceAccountName: 'setup' } }),
      ],
      {
        says: 'There is no ConfigMap settings. The Job setup ran a stand-in program, so it created nothing.',
      },
    ],
    'a name of a Job without Pods': [[reading(), job('--name=settings', { pods: [] })]],
    'a Job that needs what it names': [
      job('', { name: 'web', container: { env: [variable()], args: ['--name=settings'] } }),
      { object: 'Job/web' },
    ],
    'the word of the kubelet if ConfigMaps may not be read': [
      [real('ConfigMap'), refused('configmap "settings" not found')],
      { pods: 'web-0 web-1' },
    ],
  },
  ignores: {
    'an existing ConfigMap': [reading(), configMap({})],
    'an optional one': mounting({ configMap: { name: 'settings', optional: true } }),
    'one that a Job is making': [
      reading(),
      job('--name=settings'),
      job('--help', { name: 'help' }),
    ],
    'an unreadable one that the kubelet does not miss': [
      real('ConfigMap'),
      refused('configmap "zones" not found'),
    ],
  },
});

const unmounted = (volume: object, message: string) => [
  real('ConfigMap', 'Secret'),
  mounting(volume, { pods: [{ status: { phase: 'Pending' } }] }),
  event('Pod/web-0', 'FailedMount', `references non-existent ${message}`),
];
const ITEMS = { items: [{ key: 'MODE', path: 'mode' }] };
const BINARY = configMap({}, 'settings', { binaryData: { MODE: btoa('dev') } });

describeRule('config-key-missing', {
  usual: {
    object: 'Deployment/web',
    field: `${REFERENCE}.key`,
    says: 'settings has no key MODE.',
    other: 'ConfigMap/settings',
    identity: 'ConfigMap/settings MODE',
    pods: 'web-0',
  },
  reports: {
    'a missing key': [[reading(), configMap({ SIZE: '' })]],
    'a similar key': [
      [reading(), configMap({ mode: '' })],
      {
        says: 'settings has no key MODE. It contains mode.',
        fix: 'Use mode: set "mode"',
        identity: undefined,
      },
    ],
    'no fix for a StatefulSet': [
      [reading([variable()], { kind: 'StatefulSet' }), configMap({ mode: '' })],
      { object: 'StatefulSet/web', says: 'settings has no key MODE. It contains mode.' },
    ],
    'a variable from binaryData': [
      [reading(), BINARY],
      { says: 'settings has MODE only in binaryData, which environment variables cannot use.' },
    ],
    'a variable that the kubelet misses': [
      [real('ConfigMap'), refused("couldn't find key MODE in ConfigMap default/settings")],
      { pods: 'web-0 web-1' },
    ],
    'a file that the kubelet misses': [
      unmounted({ configMap: { name: 'settings', ...ITEMS } }, 'config key: MODE'),
      { field: `${SPEC}.volumes[0].configMap.items[0].key` },
    ],
    'a secret file that the kubelet misses': [
      unmounted({ secret: { secretName: 'settings', ...ITEMS } }, 'secret key: MODE'),
      {
        field: `${SPEC}.volumes[0].secret.items[0].key`,
        other: 'Secret/settings',
        identity: 'Secret/settings MODE',
      },
    ],
  },
  ignores: {
    'an existing key': [reading(), configMap({ MODE: '' })],
    'a file from binaryData': [mounting({ configMap: { name: 'settings', ...ITEMS } }), BINARY],
    'a missing ConfigMap': reading(),
    'an unreadable key that the kubelet does not miss': [
      real('ConfigMap'),
      refused("couldn't find key SIZE in ConfigMap default/settings"),
    ],
  },
});

const CHANGED = configMap({ MODE: 'new' }, 'settings', aged(60));
const OLD = { environment: { MODE: 'old' } };
const SECRET = object('Secret', 'settings', { data: { MODE: btoa('new') } }, aged(60));
const ALL = { envFrom: [{ configMapRef: { name: 'settings' } }] };
const startedAgo = (seconds: number, created = seconds) => ({
  ...aged(created),
  ...unready({ state: { running: { startedAt: ago(seconds) } } }),
});
const outdated = (shape: Shape) => [reading([variable()], shape), CHANGED, OLD];
const ofKind = (kind: string) => ({
  object: `${kind}/web`,
  identity: `${kind}/web ConfigMap/settings`,
  fix: `Restart web: restart ${kind}/web`,
});
const OF_SECRET = { other: 'Secret/settings', identity: 'Deployment/web Secret/settings' };

describeRule('env-outdated', {
  usual: {
    ...ofKind('Deployment'),
    field: `${CONTAINER}.env[0]`,
    says: '1 Pod still runs with the old value of MODE.',
    other: 'ConfigMap/settings',
    pods: 'web-0',
    tone: 'amber',
    breaks: [],
  },
  reports: {
    'a changed key': [outdated({ others: [{ name: 'logs' }] }), { korean: '이전 MODE 값으로' }],
    'the Pods that are as old as the change or older': [
      outdated({ pods: [startedAgo(59), startedAgo(60), {}] }),
      { says: '2 Pods still run with the old value of MODE.', pods: 'web-1 web-2' },
    ],
    'the changed one of several variables': [
      [
        reading(
          [variable('ZONE', 'configMapKeyRef', 'zones'), { name: 'SIZE', value: '1' }, variable()],
          { pods: [startedAgo(100)] },
        ),
        configMap({ ZONE: 'a' }, 'zones'),
        CHANGED,
        OLD,
      ],
      { field: `${CONTAINER}.env[2]` },
    ],
    'a key of a Secret': [[reading([variable('MODE', 'secretKeyRef')]), SECRET, OLD], OF_SECRET],
    'both a ConfigMap and a Secret': [
      [
        reading([variable(), variable('TOKEN', 'secretKeyRef')]),
        CHANGED,
        object('Secret', 'settings', { data: { TOKEN: btoa('new') } }, aged(60)),
        { environment: { MODE: 'old', TOKEN: 'old' } },
      ],
      {},
      {
        ...OF_SECRET,
        field: `${CONTAINER}.env[1]`,
        says: '1 Pod still runs with the old value of TOKEN.',
      },
    ],
    'a whole Secret': [
      [workload({ container: { envFrom: [{ secretRef: { name: 'settings' } }] } }), SECRET, OLD],
      { ...OF_SECRET, field: `${CONTAINER}.envFrom[0]` },
    ],
    'a new variable with its prefix': [
      [workload({ container: { envFrom: [{ prefix: 'APP_', ...ALL.envFrom[0] }] } }), CHANGED, OLD],
      {
        field: `${CONTAINER}.envFrom[0]`,
        says: '1 Pod still runs without APP_MODE.',
        korean: 'APP_MODE 없이',
      },
    ],
    'a StatefulSet': [outdated({ kind: 'StatefulSet' }), ofKind('StatefulSet')],
    'a bare Pod, which cannot be restarted': [
      outdated({ kind: 'Pod' }),
      {
        ...ofKind('Pod'),
        field: 'spec.containers[0].env[0]',
        fix: 'Show the Pod: inspect Pod/web',
        pods: 'web',
      },
    ],
  },
  ignores: {
    'the same value': [reading(), CHANGED, { environment: { MODE: 'new' } }],
    'a container that has restarted since': outdated({ pods: [startedAgo(59, 3600)] }),
    'a container that does not run': outdated({ pods: [waiting('CrashLoopBackOff')] }),
    'a Job': outdated({ kind: 'Job' }),
    'a variable that the container overrides': [
      workload({ container: { ...ALL, env: [{ name: 'MODE', value: 'old' }] } }),
      CHANGED,
      OLD,
    ],
    'a key that was removed': [reading(), configMap({}, 'settings', aged(60)), OLD],
    'a ConfigMap that was removed': [reading(), OLD],
    'a container whose variables are unknown': [reading(), CHANGED],
  },
});
