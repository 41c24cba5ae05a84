import { expect, it, vi } from 'vitest';
import { Prng } from '../../../engine/sim/Prng.ts';
import { plainText } from '../../../protocol/markup.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { Diagnosis } from '../diagnosis/Diagnosis.ts';
import type { WorkloadObject } from '../diagnosis/WorkloadSubject.ts';
import { conditionOf } from '../diagnosis/WorkloadSubject.ts';
import { rulesInForce } from '../effects/rulesInForce.ts';
import { Snapshot } from '../effects/Snapshot.ts';
import { judgedAs } from './Judged.ts';
import { refusedIn, reportedObjections, reportedPlacement } from './messages.ts';

vi.setConfig({ testTimeout: 120_000 });

type Tree = Record<string, unknown>;

const SPEC = 'spec.template.spec';
const JOB_SPEC = `spec.jobTemplate.${SPEC}`;

const object = (type: string, namespace: string, name: string, spec: object) => {
  const [apiVersion, kind] = type.split(' ');
  return { apiVersion, kind, metadata: { namespace, name }, spec };
};
const container = (name: string, more: object = {}) => ({
  name,
  image: 'nginxinc/nginx-unprivileged',
  ...more,
});
const limits = (amounts: object) => ({ resources: { limits: amounts } });
const second = (more: object) => ({ containers: [container('app'), container('side', more)] });
const workload = (
  namespace: string,
  spec: object,
  more: object = {},
  type = 'apps/v1 Deployment',
) =>
  object(type, namespace, 'web', {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { ...second({}), ...spec } },
    ...more,
  });
const nightly = (namespace: string, spec: object, suspend = false) =>
  object('batch/v1 CronJob', namespace, 'nightly', {
    schedule: '0 2 29 2 *',
    suspend,
    jobTemplate: {
      spec: { template: { spec: { restartPolicy: 'Never', ...second({}), ...spec } } },
    },
  });

interface Rules {
  readonly level?: string;
  readonly hard?: object | undefined;
  readonly range?: object | undefined;
}

function namespaceWith(name: string, { level = 'privileged', hard, range }: Rules): object[] {
  const labels = { 'pod-security.kubernetes.io/enforce': level };
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } },
    ...(hard ? [object('v1 ResourceQuota', name, 'team', { hard })] : []),
    ...(range
      ? [object('v1 LimitRange', name, 'sizes', { limits: [{ type: 'Container', ...range }] })]
      : []),
  ];
}

class Lab extends DiagnosisLab {
  get objects(): Snapshot {
    return new Snapshot(this.driver.run.cluster);
  }

  async create(all: readonly object[]): Promise<void> {
    await this.apply(all.map((one) => JSON.stringify(one)).join('\n---\n'));
    // The rate limit of the controllers spreads their attempts over some seconds.
    await this.run(12, 12);
  }

  problem(key: string) {
    return this.findings().find(({ at }) => at === key);
  }

  picture(namespace: string) {
    return rulesInForce(this.driver.run, { namespaces: [namespace] }).blocking[0];
  }

  /** Returns the field that a real cluster's message would give. */
  reportedField(namespace: string): FieldPath | undefined {
    const web = this.objects.get('deployments', `${namespace}/web`)!;
    const [pod] = this.objects.list('pods', namespace);
    if (pod) return reportedPlacement(judgedAs(pod, web)).refusals[0]!.field;
    const newest = this.objects.list('replicasets', namespace).at(-1) as WorkloadObject;
    const { message = '' } = conditionOf(newest, 'ReplicaFailure')!;
    const judged = refusedIn(message, web);
    return [...judged.at, ...reportedObjections(message, judged)[0]!.field];
  }
}

/** The values that every random rule allows, by the end of their field. Other fields are removed. */
const ALLOWED: Readonly<Tree> = {
  'limits.memory': '64Mi',
  'requests.memory': '32Mi',
  'securityContext.allowPrivilegeEscalation': false,
  'securityContext.runAsNonRoot': true,
  'capabilities.drop': ['ALL'],
};

function randomCase(random: Prng, namespace: string) {
  const pick = <T>(...all: T[]): T => all[random.int(all.length)]!;
  const sized = (limit: string, request: string) => ({
    limits: { memory: limit },
    requests: { memory: request },
  });
  const good = sized('64Mi', '32Mi');
  const one = (name: string) =>
    container(name, {
      resources: pick<object>(good, good, {}, sized('2Gi', '32Mi'), sized('64Mi', '1Mi'), {
        limits: { memory: '2Gi' },
      }),
      securityContext: {
        allowPrivilegeEscalation: random.chance(1, 5),
        runAsNonRoot: random.chance(4, 5),
        capabilities: pick<object>({ drop: ['ALL'] }, { drop: ['ALL'] }, { add: ['SYS_ADMIN'] }),
      },
    });
  const spec = {
    containers: ['web', 'agent', 'cache'].slice(random.int(2)).map(one),
    initContainers: [{ ...one('proxy'), restartPolicy: 'Always' }, one('setup')].slice(
      random.int(3),
    ),
    securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
    // Admitted Pods need not run.
    schedulingGates: [{ name: 'test' }],
    ...pick<object>(
      {},
      { hostNetwork: true },
      { volumes: [{ name: 'a' }, { name: 'b', hostPath: { path: '/' } }] },
    ),
    ...pick<object>({}, {}, { runtimeClassName: 'gvisor' }, { priorityClassName: 'high' }),
  };
  const defaults = { default: good.limits, defaultRequest: good.requests, min: { memory: '16Mi' } };
  const rules = {
    level: pick('privileged', 'baseline', 'restricted'),
    hard: pick<object | undefined>(
      undefined,
      { 'limits.memory': '1Gi' },
      { 'requests.memory': '1Gi' },
      { memory: '1Gi' },
    ),
    range: pick<object | undefined>(
      undefined,
      { ...defaults, max: { memory: '512Mi' } },
      { ...defaults, maxLimitRequestRatio: { memory: '4' } },
      { type: 'Pod', max: { memory: '1Gi' } },
    ),
  };
  return { namespace, rules, spec: JSON.parse(JSON.stringify(spec)) as Tree };
}

function repair(spec: Tree, field: FieldPath): void {
  const parent = field.slice(0, -1).reduce((at, step) => (at[step] ??= {}) as Tree, spec);
  const allowed = ALLOWED[field.slice(-2).join('.')];
  expect(parent[field.at(-1)!], `${field.join('.')} is innocent`).not.toEqual(allowed);
  parent[field.at(-1)!] = allowed;
}

it.each(sweep([1, 2, 3, 4, 5, 6, 7, 8], [1]))(
  '[WE6] [WE7] names one field everywhere, and repairing such fields admits the Pod (seed %i)',
  async (seed) => {
    const [lab, random] = [new Lab(), new Prng(seed)];
    let open = Array.from({ length: 10 }, (_, i) => randomCase(random, `case-${i}`));
    await lab.create(open.flatMap(({ namespace, rules }) => namespaceWith(namespace, rules)));
    let repairs = 0;
    while (open.length > 0) {
      await lab.create(
        open.flatMap(({ namespace, spec }) => [
          workload(namespace, spec, { strategy: { type: 'Recreate' } }),
          nightly(namespace, spec),
        ]),
      );
      open = open.filter(({ namespace, spec, rules }) => {
        const key = `Deployment/${namespace}/web`;
        const { field } = lab.problem(key) ?? {};
        const about = JSON.stringify({ rules, spec });
        expect(lab.objects.list('pods', namespace), about).toHaveLength(field ? 0 : 1);
        expect(lab.problem(`CronJob/${namespace}/nightly`)?.field.slice(2), about).toEqual(field);
        if (!field) return false;
        expect(lab.picture(namespace)?.cause, about).toEqual({ object: key, field });
        expect(lab.reportedField(namespace), about).toEqual(field);
        repair(spec, field.slice(3));
        return true;
      });
      repairs += open.length;
    }
    expect(repairs).toBeGreaterThan(10);
  },
);

const CASES: readonly (readonly [field: string, spec: object, rules?: Rules])[] = [
  ['priority', { priority: 5 }],
  ['preemptionPolicy', { preemptionPolicy: 'Never' }],
  ['overhead', { overhead: { cpu: '1' } }],
  [
    'containers.1.resources.requests.cpu',
    second({ resources: { requests: { cpu: '700m' } } }),
    { range: { default: { cpu: '500m' } } },
  ],
  ['resources.limits.cpu', limits({ cpu: '2' }), { hard: { 'limits.cpu': '1' } }],
  ['containers.1.resources.limits.cpu', second(limits({ cpu: '4' }))],
  ['containers.1.resources.limits.nvidia.com/gpu', second(limits({ 'nvidia.com/gpu': '1' }))],
  [
    'initContainers.0.resources.requests.memory',
    { initContainers: [container('setup', { resources: { requests: { memory: '64Gi' } } })] },
  ],
  [
    'containers.1.resources.requests.cpu',
    { ...limits({ cpu: '9' }), ...second({ resources: { requests: { cpu: '8' } } }) },
  ],
  ['nodeSelector', { nodeSelector: { disk: 'tape' } }],
];

it('[WE6] [WE7] names the field for the other rules and the scheduler, and changes no hash', async () => {
  const lab = new Lab();
  await lab.create(CASES.flatMap(([, , rules = {}], i) => namespaceWith(`case-${i}`, rules)));
  await lab.create(
    CASES.flatMap(([, spec], i) => [workload(`case-${i}`, spec), nightly(`case-${i}`, spec)]),
  );
  const { cluster } = lab.driver.run;
  const hash = cluster.sim.hash();
  expect(new Diagnosis(sourceOf(cluster)).findings()).toHaveLength(2 * CASES.length);
  for (const [i, [field]] of CASES.entries()) {
    const all = [
      lab.problem(`Deployment/case-${i}/web`)?.field,
      lab.picture(`case-${i}`)?.cause?.field,
      lab.reportedField(`case-${i}`),
    ];
    expect(all.map((one) => one?.join('.'))).toEqual(all.map(() => `${SPEC}.${field}`));
    expect(lab.problem(`CronJob/case-${i}/nightly`)?.field.join('.')).toBe(`${JOB_SPEC}.${field}`);
  }
  expect(cluster.sim.hash()).toBe(hash);
});

it('[WE6] blames the replicas, a claim template or a toleration where the containers are right', async () => {
  const lab = new Lab();
  await lab.type('kubectl taint node worker-1 gpu=true:NoSchedule');
  await lab.create([
    ...namespaceWith('many', { hard: { 'limits.cpu': '1' } }),
    ...namespaceWith('disks', { hard: { 'requests.storage': '2Gi' } }),
  ]);
  const volumeClaimTemplates = ['1Gi', '5Gi'].map((storage, i) => ({
    metadata: { name: `disk-${i}` },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
  }));
  await lab.create([
    workload('many', { containers: [container('app', limits({ cpu: '400m' }))] }, { replicas: 3 }),
    workload('disks', {}, { volumeClaimTemplates }, 'apps/v1 StatefulSet'),
    workload('default', { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } }),
  ]);
  for (const [kind, namespace, field] of [
    ['Deployment', 'many', 'spec.replicas'],
    ['StatefulSet', 'disks', 'spec.volumeClaimTemplates.1.spec.resources.requests.storage'],
    ['Deployment', 'default', `${SPEC}.tolerations`],
  ] as const) {
    expect(lab.problem(`${kind}/${namespace}/web`)?.field.join('.')).toBe(field);
    expect(lab.picture(namespace)?.cause?.field.join('.')).toBe(field);
  }
});

it('[WE7] says that a limit became the request, and reports no CronJob for what may pass', async () => {
  const lab = new Lab();
  const large = { containers: [container('app', limits({ cpu: '3' }))] };
  await lab.create([
    ...namespaceWith('busy', { hard: { pods: '1' } }),
    ...namespaceWith('off', {}),
  ]);
  await lab.create([
    workload('default', large, { replicas: 4 }),
    nightly('default', large),
    object('v1 Pod', 'busy', 'once', { restartPolicy: 'Never', containers: [container('app')] }),
    nightly('busy', {}),
    nightly('off', { runtimeClassName: 'gvisor' }, true),
  ]);
  expect(lab.findings().map(({ says }) => plainText(says.en))).toEqual([
    "No node that this Pod may use has 3 CPUs free; the most is 0.9. cp-1 has the control plane's taint. No request is set, so the limit became the request.",
  ]);
  await lab.type('kubectl cordon worker-1 worker-2');
  await lab.run(5, 5);
  expect(lab.findings().map(({ at }) => at)).toEqual(['Deployment/default/web']);
});

it('[WE7] applies an admission policy to a template, unless it reads what a controller adds', async () => {
  const lab = new Lab();
  const type = 'admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy';
  const resourceRules = [
    { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] },
  ];
  const policy = (expression: string) =>
    object(type, '', 'pods', {
      matchConstraints: { resourceRules },
      validations: [{ expression }],
    });
  await lab.create([
    policy('object.spec.containers.size() == 1'),
    object(`${type}Binding`, '', 'pods', { policyName: 'pods', validationActions: ['Deny'] }),
    nightly('default', {}),
  ]);
  expect(lab.findings()).toMatchObject([
    { id: 'pods-refused', field: JOB_SPEC.split('.').slice(0, -1) },
  ]);
  await lab.create([policy('has(object.metadata.ownerReferences)')]);
  expect(lab.ids()).toEqual([]);
});
