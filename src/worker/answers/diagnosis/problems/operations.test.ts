import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import {
  ago,
  condition,
  DELETED,
  object,
  real,
} from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import {
  CONTAINER,
  SPEC,
  unready,
  workload,
} from '../../../../tooling/testing/diagnosis/workloads.ts';

const utilization = (name: string, type = 'Utilization') => ({
  type: 'Resource',
  resource: { name, target: { type } },
});
const CPU = utilization('cpu');
const EXTERNAL = { type: 'External' };
const autoscaler = (metrics: object[] = [CPU], kind = 'Deployment', patch: object = {}) =>
  object(
    'HorizontalPodAutoscaler',
    'scaler',
    { spec: { scaleTargetRef: { kind, name: 'web' }, metrics } },
    patch,
  );
const AUTOSCALER = 'HorizontalPodAutoscaler/scaler';
const WARNING = { tone: 'amber', breaks: [] } as const;

describeRule('hpa-target-missing', {
  usual: {
    ...WARNING,
    object: AUTOSCALER,
    field: 'spec.scaleTargetRef.name',
    says: 'The HPA cannot find the Deployment web.',
    other: 'Deployment/web',
  },
  reports: {
    'a target of another kind': [[autoscaler(), workload({ kind: 'StatefulSet' })]],
    'a target in another Namespace': [
      [autoscaler(), workload({ name: 'other/web' })],
      {
        says: 'The HPA cannot find the Deployment web in default. There is one in other, but an HPA scales only within its own Namespace.',
        korean: 'other에는 있지만',
      },
    ],
    'a similar name, at that workload': [
      [autoscaler(), workload({ name: 'webs' })],
      {
        says: 'The HPA cannot find the Deployment web. Did you mean webs?',
        fix: 'Use webs: set "webs"',
        at: 'Deployment/webs',
      },
    ],
  },
  ignores: {
    'an existing target': [autoscaler(), workload()],
    'a custom kind': autoscaler([CPU], 'Rollout'),
  },
});

const inactive = (message: string) => [
  real('APIService'),
  workload(),
  autoscaler([CPU], 'Deployment', condition('ScalingActive', 'False', { message })),
];
const ofContainer = (container: string) => ({
  type: 'ContainerResource',
  containerResource: { ...CPU.resource, container },
});

describeRule('hpa-no-metrics-server', {
  usual: {
    ...WARNING,
    object: AUTOSCALER,
    field: 'spec.metrics',
    says: 'The HPA needs metrics-server.',
    fix: 'Install it: install metrics-server',
    at: 'Deployment/web',
    other: AUTOSCALER,
    identity: '',
  },
  reports: {
    'a metric of Pods': [[autoscaler([EXTERNAL, CPU]), workload()]],
    'a metric of a container': [[autoscaler([ofContainer('app')]), workload()]],
    'the status if APIServices may not be read': [
      inactive('the server could not find the requested resource (get pods.metrics.k8s.io)'),
    ],
  },
  ignores: {
    'an installed server': [
      autoscaler(),
      workload(),
      object('APIService', 'v1beta1.metrics.k8s.io'),
    ],
    'an external metric': [autoscaler([EXTERNAL]), workload()],
    'a target without Pods': [autoscaler(), workload({ pods: [] })],
    'another failure in the status': inactive('missing request for cpu'),
  },
});

const REQUEST = { resources: { requests: { cpu: '1' } } };
const scaled = (shape: Shape = {}, metric: object = CPU) => [
  autoscaler([metric], shape.kind),
  workload(shape),
];
const inContainer = (name: string, field: string) => ({
  field: `${SPEC}.${field}.resources.requests.cpu`,
  says: `The HPA needs a CPU request in the container ${name}.`,
});

describeRule('hpa-no-request', {
  usual: {
    ...WARNING,
    object: 'Deployment/web',
    ...inContainer('app', 'containers[0]'),
    fix: 'Add one: set "100m"',
    other: AUTOSCALER,
  },
  reports: {
    CPU: [scaled(), { korean: 'CPU 요청' }],
    memory: [
      scaled({ container: REQUEST }, utilization('memory')),
      {
        field: `${CONTAINER}.resources.requests.memory`,
        says: 'The HPA needs a memory request in the container app.',
        fix: 'Add one: set "128Mi"',
        korean: '메모리 요청',
      },
    ],
    'a sidecar, but no other init container': [
      scaled({
        container: REQUEST,
        spec: { initContainers: [{ name: 'setup' }, { name: 'proxy', restartPolicy: 'Always' }] },
      }),
      inContainer('proxy', 'initContainers[1]'),
    ],
    'only the container of the metric': [
      scaled({ others: [{ name: 'logs' }] }, ofContainer('logs')),
      inContainer('logs', 'containers[1]'),
    ],
    'a StatefulSet': [scaled({ kind: 'StatefulSet' }), { object: 'StatefulSet/web' }],
    'another workload with the same labels': [
      [scaled({ container: REQUEST }), workload({ name: 'cache', labels: { app: 'web' } })],
      {
        object: 'Deployment/cache',
        says: 'The HPA needs a CPU request in the container app. It belongs to the Deployment cache, whose Pods the selector of web also matches. Give them different labels.',
      },
    ],
    'no fix for a ReplicaSet': [
      scaled({ kind: 'ReplicaSet' }),
      { object: 'ReplicaSet/web', fix: undefined },
    ],
  },
  ignores: {
    'a request of the container': scaled({ container: REQUEST }),
    'a request of the Pod': scaled({ spec: REQUEST }),
    'a request that admission has added': scaled({
      pods: [{ spec: { containers: [{ name: 'app', ...REQUEST }] } }],
    }),
    'an absolute target': scaled({}, utilization('cpu', 'AverageValue')),
    'an external metric': scaled({}, EXTERNAL),
    'a target without Pods': scaled({ pods: [] }),
  },
});

const CORDONED = object('Node', 'node-1', { spec: { unschedulable: true } });
const budget = (status: object = {}, seconds = 0, spec: object = { minAvailable: 1 }) =>
  object(
    'PodDisruptionBudget',
    'guard',
    { spec: { selector: { matchLabels: { app: 'web' } }, ...spec } },
    condition('DisruptionAllowed', 'False', { lastTransitionTime: ago(seconds) }),
    {
      status: {
        disruptionsAllowed: 0,
        currentHealthy: 1,
        desiredHealthy: 1,
        expectedPods: 1,
        ...status,
      },
    },
  );
const draining = (shape: Shape = {}) => [CORDONED, workload(shape)];
const blocks = (needs: string, has: number) => ({
  says: `The disruption budget guard blocks evictions from the cordoned node node-1. The budget requires ${needs} and has ${has}.`,
});
const ELSEWHERE = { spec: { nodeName: 'node-2' } };

describeRule('budget-blocks-drain', {
  usual: {
    ...WARNING,
    object: 'PodDisruptionBudget/guard',
    field: 'spec.minAvailable',
    ...blocks('1 ready Pod', 1),
    at: 'Deployment/web',
    pods: 'web-0',
  },
  reports: {
    'a budget that can never allow an eviction at once': [[draining(), budget()]],
    maxUnavailable: [
      [draining(), budget({}, 0, { maxUnavailable: 0 })],
      { field: 'spec.maxUnavailable' },
    ],
    'a missing replacement after 60 s': [
      [draining(), budget({ expectedPods: 3, desiredHealthy: 2 }, 60)],
      blocks('2 ready Pods', 1),
    ],
    'a status that leaves out its zeros': [
      [
        draining(),
        budget({
          disruptionsAllowed: null,
          currentHealthy: null,
          desiredHealthy: null,
          expectedPods: null,
        }),
      ],
      blocks('0 ready Pods', 0),
    ],
    'only the Pods that it holds': [
      [
        draining({ pods: [ELSEWHERE, {}, unready(), DELETED, {}] }),
        workload({ name: 'api' }),
        budget(),
      ],
      { pods: 'web-1 web-4' },
    ],
  },
  ignores: {
    'one allowed disruption': [draining(), budget({ disruptionsAllowed: 1 })],
    'a budget without its condition': [draining(), budget({ conditions: null })],
    'a missing replacement for 59 s': [draining(), budget({ expectedPods: 2 }, 59)],
    'a node that is only under pressure': [
      object('Node', 'node-1', condition('DiskPressure', 'True')),
      workload(),
      budget(),
    ],
    'Pods on other nodes': [draining({ pods: [ELSEWHERE] }), budget()],
    'a DaemonSet, which a drain skips': [draining({ kind: 'DaemonSet' }), budget()],
  },
});

const CLEANUP = 'example.com/cleanup';
const held = (kind: string, finalizers: string[], seconds = 10, name = 'data') =>
  object(kind, name, { metadata: { finalizers, deletionTimestamp: ago(seconds) } });
const HELD_CLAIM = held('PersistentVolumeClaim', ['kubernetes.io/pvc-protection']);
const heldVolume = (finalizer = 'kubernetes.io/pv-protection') =>
  object('PersistentVolume', 'data', held('PersistentVolume', [finalizer]), {
    spec: { claimRef: { namespace: 'default', name: 'data' } },
  });
const user = (pod: object = {}, claimName = 'data') =>
  workload({
    spec: { volumes: [{ name: 'cache' }, { persistentVolumeClaim: { claimName } }] },
    pods: [pod],
  });
const stays = (key: string, finalizer = CLEANUP, until = 'a controller removes the finalizer') => ({
  object: key,
  says: `${key.replace('/', ' ')} is stuck terminating. The finalizer ${finalizer} blocks deletion until ${until}.`,
  fix: `Show it: inspect ${key}`,
});
const removal = (target: string, index = 0) => ({
  field: `metadata.finalizers[${index}]`,
  fix: `Remove the finalizer: type kubectl patch ${target} --type=json -p '[{"op":"remove","path":"/metadata/finalizers/${index}"}]'`,
});

describeRule('finalizer-holds', {
  usual: { ...WARNING, ...stays('ConfigMap/data'), ...removal('configmap data -n default') },
  reports: {
    'an object after 10 s': [held('ConfigMap', [CLEANUP])],
    'a real object after 300 s': [[real(), held('ConfigMap', [CLEANUP], 300)]],
    'the index and the API group': [
      held('Deployment', ['orphan', CLEANUP]),
      { ...stays('Deployment/data'), ...removal('deployment.apps data -n default', 1) },
    ],
    'a volume without a Namespace, whatever claims it': [
      [heldVolume(CLEANUP), object('PersistentVolumeClaim', 'data')],
      { ...stays('PersistentVolume/data'), ...removal('persistentvolume data') },
    ],
    'a domain that only resembles that of Kubernetes': [
      held('ConfigMap', ['myk8s.io/cleanup']),
      { says: stays('ConfigMap/data', 'myk8s.io/cleanup').says },
    ],
    'no command for a name that is no plain word': [
      held('ConfigMap', [CLEANUP], 10, 'two words'),
      stays('ConfigMap/two words'),
    ],
    'the Pod that uses a claim': [
      [real(), HELD_CLAIM, user()],
      stays('PersistentVolumeClaim/data', 'kubernetes.io/pvc-protection', 'Pod web-0 is gone'),
    ],
    'the claim that uses a volume': [
      [heldVolume(), object('PersistentVolumeClaim', 'data')],
      stays(
        'PersistentVolume/data',
        'kubernetes.io/pv-protection',
        'PersistentVolumeClaim data is gone',
      ),
    ],
  },
  ignores: {
    'an object for 9 s': held('ConfigMap', [CLEANUP], 9),
    'a real object for 299 s': [real(), held('ConfigMap', [CLEANUP], 299)],
    'the finalizers of Kubernetes': held('ConfigMap', [
      'foregroundDeletion',
      'batch.kubernetes.io/job-tracking',
      'gateway.networking.k8s.io',
    ]),
    'a claim whose Pod is being deleted': [HELD_CLAIM, user(DELETED)],
    'a claim whose Pod has no node': [HELD_CLAIM, user({ spec: { nodeName: null } })],
    'a claim that no Pod uses': [HELD_CLAIM, user({}, 'logs')],
    'a volume whose claim is gone': heldVolume(),
    'a volume whose claim is being deleted': [heldVolume(), HELD_CLAIM],
  },
});

const node = (type: string, status = 'True') =>
  object('Node', 'node-1', { spec: { unschedulable: true } }, condition(type, status));
const shortOf = (what: string, type: string) => ({
  says: `node-1 is low on ${what}, so its kubelet evicts Pods and rejects some new ones. ${type}`,
  other: type,
  identity: `Node/node-1 ${type}`,
});

describeRule('node-pressure', {
  usual: {
    object: 'Node/node-1',
    field: 'status.conditions',
    fix: 'Show the node: inspect Node/node-1',
    tone: 'amber',
  },
  reports: {
    memory: [node('MemoryPressure'), shortOf('memory', 'MemoryPressure')],
    'disk space': [node('DiskPressure'), shortOf('disk space', 'DiskPressure')],
    'process IDs': [node('PIDPressure'), shortOf('process IDs', 'PIDPressure')],
  },
  ignores: {
    'a pressure that has ended': node('DiskPressure', 'False'),
    'an unknown pressure': node('GPUPressure'),
  },
});
