import type { RecordedStep } from '../../../../src/tooling/testing/golden/tracesFormat.ts';
import { Dice } from '../common/Dice.ts';
import type { ScenarioInput } from '../cluster/Scenario.ts';

const LABELS = { app: 'app' };
const HTTP = { httpGet: { path: '/', port: 80 }, periodSeconds: 2 };
const BUSYBOX = { image: 'busybox:1.36' };

/** What a Pod has besides its one container `c`: annotations, and fields of the container and the spec. */
interface Trait {
  readonly annotations?: object;
  readonly container?: object;
  readonly spec?: object;
}

const SERVERS: readonly Trait[] = [
  {},
  { annotations: { 'fake/http.c': '503 for=3s; 200' }, container: { readinessProbe: HTTP } },
  { annotations: { 'fake/http.c': '200 for=9s; 503' }, container: { readinessProbe: HTTP } },
  { annotations: { 'fake/http.c': '200 for=9s; 500' }, container: { livenessProbe: HTTP } },
  { annotations: { 'fake/http.c': '503 for=3s; 200' }, container: { startupProbe: HTTP } },
  { annotations: { 'fake/run.c': 'after=4s,code=1' } },
  { annotations: { 'fake/run.c': 'after=5s,code=137,reason=OOMKilled|term=die' } },
  { annotations: { 'fake/run.c': 'term=ignore' }, spec: { terminationGracePeriodSeconds: 4 } },
  { container: { lifecycle: { preStop: { sleep: { seconds: 3 } } } } },
  { spec: { initContainers: [{ name: 'i', ...BUSYBOX, command: ['sleep', '2'] }] } },
];

const TASKS: readonly Trait[] = [
  'after=3s,code=0',
  'after=4s,code=1',
  'after=14s,code=0,term=die',
].map((run) => ({
  annotations: { 'fake/run.c': run },
  container: BUSYBOX,
}));

function template({ annotations, container, spec }: Trait, more: object = {}): object {
  const c = { name: 'c', image: 'nginx:1.27', ports: [{ containerPort: 80 }], ...container };
  return { metadata: { labels: LABELS, annotations }, spec: { containers: [c], ...spec, ...more } };
}

function setOf(dice: Dice, fields: object): object {
  return {
    spec: {
      selector: { matchLabels: LABELS },
      template: template(dice.pick(SERVERS)),
      ...(dice.draw(fields) as object),
    },
  };
}

function jobSpec(dice: Dice): object {
  const fields = {
    completions: { $one: [1, 2, 3] },
    'parallelism?': 2,
    backoffLimit: { $one: [0, 1, 6] },
    'completionMode?': 'Indexed',
    'ttlSecondsAfterFinished?': 5,
  };
  const restartPolicy = dice.pick(['Never', 'OnFailure']);
  return {
    ...(dice.draw(fields) as object),
    template: template(dice.pick(TASKS), { restartPolicy }),
  };
}

const REPLICAS = { replicas: { $one: [1, 2, 3] } };
const SCALING = ['scale $ --replicas=0', 'scale $ --replicas=1', 'scale $ --replicas=4'];
const ROLLOUTS = [
  'set image $ c=nginx:1.28',
  'set image $ c=nginx:nosuch',
  'set env $ A=b',
  'rollout restart $',
  'rollout undo $',
];
const SUSPENSIONS = ['true', 'false'].map((value) => `patch $ -p '{"spec":{"suspend":${value}}}'`);

/** What may happen to any workload. `$` is the workload, and `@` a worker. */
const DISRUPTIONS = [
  'delete pod -l app=app --wait=false',
  'cordon @',
  'drain @ --ignore-daemonsets --force --timeout=12s',
  'taint node @ a=b:NoExecute --overwrite',
  'label pod -l app=app app=other --overwrite',
];
const DELETIONS = ['background', 'foreground', 'orphan'].map(
  (way) => `delete $ --cascade=${way} --wait=false`,
);

interface Workload {
  readonly apiVersion: string;
  readonly kind: string;
  readonly make: (dice: Dice) => object;
  readonly commands: readonly string[];
}

const STRATEGIES = [{ type: 'Recreate' }, { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }];

const WORKLOADS: readonly Workload[] = [
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    make: (dice) =>
      setOf(dice, { ...REPLICAS, 'strategy?': { $one: STRATEGIES }, 'minReadySeconds?': 3 }),
    commands: [...SCALING, ...ROLLOUTS, 'rollout pause $'],
  },
  {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    make: (dice) =>
      setOf(dice, { ...REPLICAS, 'podManagementPolicy?': 'Parallel', 'minReadySeconds?': 3 }),
    commands: [...SCALING, ...ROLLOUTS],
  },
  {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    make: (dice) =>
      setOf(dice, { 'updateStrategy?': { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }),
    commands: ROLLOUTS,
  },
  {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    make: (dice) => setOf(dice, REPLICAS),
    commands: SCALING,
  },
  {
    apiVersion: 'batch/v1',
    kind: 'Job',
    make: (dice) => ({ spec: jobSpec(dice) }),
    commands: SUSPENSIONS,
  },
  {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    make: (dice) => ({ spec: { schedule: '* * * * *', jobTemplate: { spec: jobSpec(dice) } } }),
    commands: [...SUSPENSIONS, 'create job manual --from=$'],
  },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    make: (dice) => template(dice.pick(SERVERS)),
    commands: ROLLOUTS.slice(0, 2),
  },
];

const COMPANIONS = [
  { apiVersion: 'v1', kind: 'Service', spec: { selector: LABELS, ports: [{ port: 80 }] } },
  {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    spec: { selector: { matchLabels: LABELS }, minAvailable: 1 },
  },
];

/** Returns the input of a scenario of 30 to 40 s: a workload is applied, and two commands follow. */
export function randomScenario(seed: number): ScenarioInput {
  const dice = new Dice(seed);
  const { apiVersion, kind, make, commands } = WORKLOADS[seed % WORKLOADS.length]!;
  const objects = [
    ...COMPANIONS.filter(() => dice.chance(1, 4)),
    { apiVersion, kind, ...make(dice) },
  ];
  const documents = objects.map((o) =>
    JSON.stringify({ ...o, metadata: { ...(o as { metadata?: object }).metadata, name: 'app' } }),
  );
  const steps: RecordedStep[] = [
    { t: 0, command: 'kubectl apply -f -', stdin: documents.join('\n---\n') },
  ];
  let t = 0;
  for (const others of [[DISRUPTIONS], [DISRUPTIONS, DELETIONS]]) {
    const command = dice
      .pick(dice.pick([commands, commands, ...others]))
      .replace('$', `${kind.toLowerCase()}/app`)
      .replace('@', dice.pick(['worker-1', 'worker-2']));
    t += dice.between(9, 13);
    steps.push({ t, command: `kubectl ${command}` });
  }
  return { steps, seconds: t + 13, ...(kind === 'CronJob' && { startsAt: 56 }) };
}
