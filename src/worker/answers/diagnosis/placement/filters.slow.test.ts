import { beforeAll, expect, it, vi } from 'vitest';
import type { ObjectField } from '../../../../protocol/problems.ts';
import { DiagnosisLab } from '../../../../tooling/testing/DiagnosisLab.ts';
import { sourceOf } from '../../../simulated/sourceOf.ts';
import { Diagnosis } from '../Diagnosis.ts';
import { REQUIRED } from './unmatchedLabels.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';

interface Shape {
  readonly name?: string;
  readonly kind?: string;
  readonly replicas?: number;
  readonly container?: object;
}

/** Returns a workload whose Pods have fixed names, unless it is a DaemonSet. */
function workload(spec: object, shape: Shape = {}) {
  const { name = 'web', kind = 'StatefulSet', replicas = 1, container } = shape;
  const labels = { app: name };
  const containers = [{ name: 'app', image: 'registry.k8s.io/pause:3.10', ...container }];
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: {
      ...(kind !== 'DaemonSet' && { replicas }),
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers, ...spec } },
    },
  };
}

const asking = (requests: object) => ({ container: { resources: { requests } } });
const on = (n: number) => ({ nodeSelector: { [HOST]: `worker-${n}` } });
const db = (n: number, spec: object = {}, shape: Shape = {}) =>
  workload({ ...on(n), ...spec }, { name: 'db', ...shape });
const term = (app: string, topologyKey = HOST, more: object = {}) => ({
  labelSelector: { matchLabels: { app } },
  topologyKey,
  ...more,
});
const near = (...terms: object[]) => ({ affinity: { podAffinity: { [REQUIRED]: terms } } });
const apart = (...terms: object[]) => ({ affinity: { podAntiAffinity: { [REQUIRED]: terms } } });
const spread = (topologyKey: string, more: object = {}) => ({
  topologySpreadConstraints: [
    { ...term('web', topologyKey), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...more },
  ],
});
const nodesWith = (...terms: (readonly string[])[][]) => {
  const nodeSelectorTerms = terms.map((all) => ({
    matchExpressions: all.map(([key, operator, ...values]) => ({ key, operator, values })),
  }));
  return { affinity: { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms } } } };
};
const TWO_ZONES = nodesWith([[ZONE, 'In', 'zone-a', 'zone-b']]);
const port = (hostPort: number) => ({ container: { ports: [{ containerPort: 80, hostPort }] } });
const local = (name: string, node: string) => [
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner: 'kubernetes.io/no-provisioner',
    volumeBindingMode: 'WaitForFirstConsumer',
  },
  {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: {
      storageClassName: name,
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      local: { path: '/mnt' },
      nodeAffinity: {
        required: nodesWith([[HOST, 'In', node]]).affinity.nodeAffinity[REQUIRED],
      },
    },
  },
];
const claim = (storageClassName: string, more: object = {}) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: {
    storageClassName,
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
    ...more,
  },
});
const WITH_CLAIM = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const ISCSI = {
  volumes: [
    { name: 'data', iscsi: { targetPortal: '10.0.9.9', iqn: 'iqn.2001-04.com.example:a', lun: 0 } },
  ],
};

/** By Namespace, its objects. The last is created when the others have their nodes. */
const CASES: Readonly<Record<string, readonly object[]>> = {
  'daemon-set': [
    db(1, {}, asking({ cpu: '3500m' })),
    workload({}, { kind: 'DaemonSet', ...asking({ cpu: '500m' }) }),
  ],
  'selected-node': [workload(on(1), asking({ cpu: '1' }))],
  'cpu-or-memory': [
    db(2, {}, asking({ memory: '6Gi' })),
    workload(TWO_ZONES, asking({ cpu: '1', memory: '4Gi' })),
  ],
  'ephemeral-storage': [workload({}, asking({ 'ephemeral-storage': '9Ti' }))],
  'no-gpu': [workload({}, { container: { resources: { limits: { 'nvidia.com/gpus': '1' } } } })],
  'few-gpus': [
    workload({}, { replicas: 2, container: { resources: { limits: { 'nvidia.com/gpu': '1' } } } }),
  ],
  'pod-count': [
    workload({ ...on(5), tolerations: [{ key: 'small', operator: 'Exists' }] }, { replicas: 9 }),
  ],
  'label-value': [
    workload({ nodeSelector: { [ZONE]: 'us-east-1a', 'kubernetes.io/os': 'linux' } }),
  ],
  'label-key': [workload({ nodeSelector: { zone: 'zone-a' } })],
  'two-labels': [workload({ nodeSelector: { [ZONE]: 'zone-b', [HOST]: 'worker-1' } })],
  expression: [
    workload(
      nodesWith(
        [
          ['kubernetes.io/os', 'Exists'],
          ['kubernetes.io/arch', 'In', 's390x'],
        ],
        [['gen', 'Gt', '4']],
      ),
    ),
  ],
  'selector-and-affinity': [workload({ ...on(3), ...TWO_ZONES })],
  'control-plane': [workload({ nodeSelector: { 'node-role.kubernetes.io/control-plane': '' } })],
  taint: [workload(on(5))],
  toleration: [workload({ ...on(5), tolerations: [{ key: 'small', value: 'no' }] })],
  cordon: [workload(on(4))],
  'host-port': [workload({}, { replicas: 4, ...port(8080) })],
  'daemon-port': [db(2, {}, port(8081)), workload({}, { kind: 'DaemonSet', ...port(8081) })],
  'min-domains': [workload({ ...TWO_ZONES, ...spread(ZONE, { minDomains: 3 }) }, { replicas: 4 })],
  'full-zone': [workload(spread(ZONE), { replicas: 4, ...asking({ cpu: '600m' }) })],
  'taints-policy': [
    workload(spread(HOST, { matchLabelKeys: ['controller-revision-hash'] }), { replicas: 4 }),
  ],
  'affinity-policy': [
    workload({ ...TWO_ZONES, ...spread(ZONE, { nodeAffinityPolicy: 'Ignore' }) }, { replicas: 4 }),
  ],
  'spread-key': [workload(spread('zone'))],
  'spread-some': [workload(spread('rack'), asking({ cpu: '600m' }))],
  'no-neighbor': [db(2), workload(near(term('database')))],
  'other-namespace': [workload(near(term('db')))],
  'selected-namespace': [
    db(2),
    workload(near(term('db', HOST, { namespaceSelector: { matchLabels: { team: 'a' } } }))),
  ],
  'waiting-neighbor': [workload({}, { name: 'cache', replicas: 0 }), workload(near(term('cache')))],
  'two-neighbors': [
    db(2),
    workload(on(2), { name: 'api' }),
    workload(near(term('db'), term('api'))),
  ],
  'full-neighbor': [db(1), workload(near(term('db', ZONE)), asking({ cpu: '1' }))],
  'affinity-key': [db(2), workload(near(term('db', 'hostname')))],
  'anti-affinity': [workload(apart(term('web')), { replicas: 4 })],
  'anti-and-room': [
    db(2),
    workload({ ...apart(term('db', ZONE)), nodeSelector: { tier: 'front' } }, asking({ cpu: '1' })),
  ],
  repelled: [db(2, apart(term('web'))), workload(on(2))],
  'unbound-volume': [
    ...local('unbound', 'worker-1'),
    claim('unbound'),
    workload(WITH_CLAIM, asking({ cpu: '1' })),
  ],
  'bound-volume': [
    ...local('bound', 'worker-1'),
    claim('bound', { volumeName: 'bound' }),
    workload(WITH_CLAIM, asking({ cpu: '1' })),
  ],
  'shared-disk': [db(2, ISCSI), workload({ ...on(2), ...ISCSI })],

  gate: [workload({ schedulingGates: [{ name: 'example.com/quota' }] })],
  scheduler: [workload({ schedulerName: 'default-schedular' })],
};

const lab = new DiagnosisLab();

async function create(pick: (all: readonly object[]) => readonly object[]): Promise<void> {
  const all = Object.entries(CASES).flatMap(([namespace, objects]) =>
    (pick(objects) as { metadata: object }[]).map((one) => ({
      ...one,
      metadata: { ...one.metadata, namespace },
    })),
  );
  await lab.apply(all.map((one) => JSON.stringify(one)).join('\n---\n'));
}

beforeAll(async () => {
  for (const _ of [3, 4, 5]) await lab.type('minikube node add');
  await lab.run(30, 30);
  for (const line of [
    'cordon worker-4',
    'taint node worker-5 small=yes:NoSchedule',
    `label node worker-4 worker-5 ${ZONE}-`,
    'label node worker-1 rack=1',
    'label node worker-1 worker-2 tier=front',
    `patch node worker-3 --subresource=status -p '{"status":{"capacity":{"nvidia.com/gpu":"1"}}}'`,
    ...Object.keys(CASES).map((name) => `create namespace ${name}`),
  ])
    await lab.type(`kubectl ${line}`);
  await lab.type(
    `minikube ssh -n worker-5 "echo 'maxPods: 8' | sudo tee -a /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"`,
  );
  await create((all) => all.slice(0, -1));
  await lab.run(15, 15);
  await create((all) => all.slice(-1));
  await lab.run(40, 40);
});

const placeOf = ({ object, field }: ObjectField): string =>
  `${object} ${field.join('.').replace('spec.template.spec.', '').replace(REQUIRED, 'required')}`;

it('says for each filter what it has counted, and names the field to change', async () => {
  const all = lab.findings().filter(({ at }) => at.endsWith('/web'));
  const texts = Object.keys(CASES).map((namespace) => {
    const own = all.filter(({ at }) => at.includes(`/${namespace}/`));
    expect(own, namespace).toHaveLength(1);
    const { says, counterparts = [] } = own[0]!;
    const places = [own[0]!, ...counterparts].map(placeOf).join('\n  or ');
    return `${places}\n${says.en}\n${says.ko}\n`;
  });
  await expect(texts.join('\n')).toMatchFileSnapshot('filters.txt');
});

it('changes no hash, and says the same without its history', () => {
  const { cluster } = lab.driver.run;
  const hash = cluster.sim.hash();
  expect(new Diagnosis(sourceOf(cluster)).findings()).toEqual(lab.diagnosis.findings());
  expect(cluster.sim.hash()).toBe(hash);
});
