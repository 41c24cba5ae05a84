import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import {
  aged,
  condition,
  DELETED,
  event,
  object,
  real,
} from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import { CONTAINER, SPEC, workload } from '../../../../tooling/testing/diagnosis/workloads.ts';

const lacking = (shape: Shape = {}, replicas = 1) =>
  workload({ pods: [], patch: { spec: { replicas } }, ...shape });
const ROBOT = { spec: { serviceAccountName: 'robot' } };
const SIMILAR = object('ServiceAccount', 'robots');

describeRule('service-account-missing', {
  usual: {
    object: 'Deployment/web',
    field: `${SPEC}.serviceAccountName`,
    says: 'There is no ServiceAccount robot, so the Pods of web cannot be created.',
    fix: 'Create it: create',
    manifest: {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'robot', namespace: 'default' },
    },
    other: 'ServiceAccount/robot',
    identity: 'ServiceAccount/robot',
  },
  reports: {
    'a missing account': [lacking(ROBOT)],
    'a mistyped name': [
      [lacking(ROBOT), SIMILAR],
      { fix: 'Use robots: set "robots"', manifest: undefined },
    ],
    'a CronJob that is not due': [
      workload({ ...ROBOT, kind: 'CronJob', pods: [], maker: condition('Complete', 'True') }),
      { object: 'CronJob/web', field: `spec.jobTemplate.${SPEC}.serviceAccountName` },
    ],
    'no edit of a Job': [[lacking({ ...ROBOT, kind: 'Job' }), SIMILAR], { object: 'Job/web' }],
  },
  ignores: {
    'an existing account': [lacking(ROBOT), object('ServiceAccount', 'robot')],
    'the default account, which a controller makes': lacking(),
    'a workload that has its Pods': workload(ROBOT),
  },
});

const refused = (why: string, replicas = 1, shape: Shape = {}) =>
  lacking(
    {
      maker: condition('ReplicaFailure', 'True', { message: `pods "web-0" is forbidden: ${why}` }),
      ...shape,
    },
    replicas,
  );
const exceeded = (requested: string) =>
  `exceeded quota: team, requested: ${requested}, used: unknown`;
const quota = (hard: object, used: object = {}) =>
  object('ResourceQuota', 'team', { spec: { hard }, status: { used } });
const ONE_POD = exceeded('pods=1');
const TWO_PODS = quota({ pods: '2' }, { pods: '2' });

describeRule('quota-exceeded', {
  usual: {
    object: 'Deployment/web',
    field: 'spec.replicas',
    fix: 'Show the quota: inspect ResourceQuota/team',
    other: 'ResourceQuota/team',
  },
  reports: {
    'more replicas than the quota allows': [
      [refused(ONE_POD, 3), TWO_PODS],
      { says: 'The quota allows 2 Pods, but web needs 3.' },
    ],
    'Pods that other workloads have taken': [
      [refused(ONE_POD, 2), TWO_PODS],
      { says: 'The quota allows pods=2, with 2 in use, but web needs 1 more.' },
    ],
    'the resource that is still short': [
      [
        refused(exceeded('limits.cpu=1,memory=1Gi,cpu=500m'), 3),
        quota({ memory: '2Gi', cpu: '1' }, { cpu: '600m' }),
      ],
      {
        field: `${CONTAINER}.resources.requests.cpu`,
        says: 'The quota allows cpu=1, with 600m in use, but web needs 500m more.',
      },
    ],
    'the resources of a single Pod': [
      [refused(exceeded('cpu=2')), quota({ cpu: '1' })],
      {
        field: `${CONTAINER}.resources.requests.cpu`,
        says: 'The quota allows cpu=1, with 0 in use, but web needs 2 more.',
      },
    ],
    'the resources of a DaemonSet, which has no replicas': [
      [
        lacking({
          kind: 'DaemonSet',
          patch: { spec: { replicas: null }, status: { desiredNumberScheduled: 2 } },
        }),
        event('DaemonSet/web', 'FailedCreate', exceeded('cpu=2')),
        quota({ cpu: '1' }),
      ],
      {
        object: 'DaemonSet/web',
        field: `${CONTAINER}.resources.requests.cpu`,
        says: 'The quota allows cpu=1, with 0 in use, but web needs 2 more.',
      },
    ],
    'a quota on count/pods': [
      [refused(exceeded('count/pods=1'), 2), quota({ 'count/pods': '1' }, { 'count/pods': '1' })],
      { says: 'The quota allows 1 Pod, but web needs 2.' },
    ],
  },
  ignores: {
    'a quota that has exactly enough room by now': [
      refused(ONE_POD),
      quota({ pods: '2' }, { pods: '1' }),
    ],
    'an unused quota that is large enough': [refused(ONE_POD), quota({ pods: '1' })],
    'a quota that is gone': refused(ONE_POD),
    'another refusal': [refused('denied'), TWO_PODS],
  },
});

const because = (why: string) => ({ says: `The Pods of web cannot be created: ${why}.` });
const needsLimit = (container: string) =>
  `failed quota: team: must specify limits.cpu for: ${container}; limits.memory for: app`;

describeRule('pods-refused', {
  usual: { object: 'Deployment/web', field: `${CONTAINER}.resources.limits.cpu` },
  reports: {
    'a default that breaks a LimitRange': [
      refused('maximum cpu usage per Container is 1, but limit is 2'),
      because('maximum cpu usage per Container is 1, but limit is 2'),
    ],
    'the container that Pod Security names, without the details': [
      refused(
        'violates PodSecurity "baseline:v1.30": privileged (container "setup"\nmust not)',
        1,
        {
          spec: { initContainers: [{ name: 'setup', securityContext: { privileged: true } }] },
        },
      ),
      {
        ...because('violates PodSecurity "baseline:v1.30": privileged'),
        field: `${SPEC}.initContainers[0].securityContext.privileged`,
      },
    ],
    'a PriorityClass': [
      refused('no PriorityClass with name high was found'),
      {
        ...because('no PriorityClass with name high was found'),
        field: `${SPEC}.priorityClassName`,
      },
    ],
    'a limit that a quota needs': [
      refused(needsLimit('app')),
      because('the quota team requires limits.cpu in the container app'),
    ],
    'the container that lacks that limit': [
      refused(needsLimit('log-agent'), 1, { others: [{ name: 'log-agent' }] }),
      {
        ...because('the quota team requires limits.cpu in the container log-agent'),
        field: `${SPEC}.containers[1].resources.limits.cpu`,
      },
    ],
    'the first 120 characters': [
      refused('x'.repeat(121)),
      { ...because(`${'x'.repeat(119)}…`), field: 'spec.template' },
    ],
  },
  ignores: {
    'a Pod that is not made yet': lacking(),
    'an exceeded quota': refused(ONE_POD),
    'a missing ServiceAccount': refused('error looking up service account default/robot'),
  },
});

const node = (name: string, cpu = '2', patch: object = {}) =>
  object('Node', name, { status: { allocatable: { cpu, memory: '1Gi' } } }, patch);
const nodes = (count: number) => Array.from({ length: count }, (_, i) => node(`node-${i}`));
const requests = (amounts: object) => ({ resources: { requests: amounts } });
const UNBOUND = {
  spec: { nodeName: null },
  status: { phase: 'Pending', conditions: [], containerStatuses: [] },
};
const unschedulable = (reasons: string, count = 2, rest = ' preemption: not helpful.') => ({
  ...UNBOUND,
  ...condition('PodScheduled', 'False', {
    reason: 'Unschedulable',
    message: `0/${count} nodes are available: ${reasons}.${rest}`,
  }),
});
const pending = (reasons: string, shape: Shape = {}) =>
  workload({ pods: [unschedulable(reasons)], ...shape });
const wanting = (cpu: string, reasons = '2 Insufficient cpu', spec: object = {}) =>
  pending(reasons, { container: requests({ cpu }), spec });
const noFit = (reason: string, field = 'containers') => ({
  field: `${SPEC}.${field}`,
  says: `This Pod cannot be scheduled: ${reason}.`,
});
const waitingFor = (schedulerName: string | undefined, pod: object) =>
  workload({ spec: { schedulerName }, pods: [{ ...UNBOUND, ...pod }] });
const TAINT = '1 node(s) had untolerated taint(s)';
const SELECTOR = "2 node(s) didn't match Pod's node affinity/selector";
const AVOIDED = "2 node(s) didn't match pod anti-affinity rules";
const APART = {
  requiredDuringSchedulingIgnoredDuringExecution: [
    { topologyKey: 'rack', labelSelector: { matchLabels: { app: 'web' } } },
  ],
};
const SSD = { nodeSelector: { disk: 'ssd', zone: 'a' } };
const LABELLED = { metadata: { labels: SSD.nodeSelector } };
const PINNED = workload({ pods: [{ ...UNBOUND, spec: { nodeName: 'x' } }] });
const UNKNOWN_ROOM = { says: 'No node has 3 CPUs free.' };

describeRule('no-node-fits', {
  usual: {
    object: 'Deployment/web',
    field: `${CONTAINER}.resources.requests.cpu`,
    says: 'No node has 3 CPUs free; the most is 2.',
    fix: 'Why?: why Pod/web-0',
    pods: 'web-0',
    identity: 'Deployment/web',
  },
  reports: {
    'the most room on a node': [
      [wanting('3'), node('small', '1'), node('large')],
      { korean: 'CPU 3개가 남은 노드가 없습니다. 가장 많이 남은 곳도 2개입니다.' },
    ],
    'the room that other Pods leave': [
      [
        wanting('1'),
        node('node-1'),
        workload({ name: 'api', container: requests({ cpu: '1500m' }) }),
      ],
      { says: 'No node has 1 CPU free; the most is 0.5.' },
    ],
    'both resources if both are short': [
      [
        pending('2 Insufficient cpu, 2 Insufficient memory', {
          container: requests({ cpu: '3', memory: '2Gi' }),
        }),
        nodes(2),
      ],
      {
        says: 'No node has 3 CPUs free; the most is 2. No node has 2Gi of memory free; the most is 1Gi.',
      },
    ],
    'the replacement of a Pod on a lost node': [
      [
        workload({ pods: [unschedulable(TAINT), DELETED] }),
        node('node-1', '2', { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }),
      ],
      noFit(TAINT),
    ],
    'no negative room': [
      [wanting('3'), node('node-1'), workload({ name: 'api', container: requests({ cpu: '3' }) })],
      { says: 'No node has 3 CPUs free; the most is 0.' },
    ],
    'only the room of nodes that it may use': [
      [
        wanting('3', '2 Insufficient cpu', SSD),
        node('usable', '2', LABELLED),
        node('unlabelled', '8'),
        node('tainted', '8', {
          ...LABELLED,
          spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] },
        }),
      ],
      {
        says: "This Pod may use only usable, which does not have 3 CPUs free; it has 2. A taint, or the Pod's node selector or affinity, excludes the nodes with more room.",
      },
    ],
    'the selected nodes, if another has room': [
      [
        wanting('3', '2 Insufficient cpu', SSD),
        node('a', '2', LABELLED),
        node('b', '1', LABELLED),
        node('unlabelled', '8'),
      ],
      {
        says: "No node that this Pod may use has 3 CPUs free; the most is 2. The nodes with more room do not match the Pod's node selector or affinity.",
      },
    ],
    'all nodes, if the others have no more room': [
      [wanting('3', '2 Insufficient cpu', SSD), node('a', '2', LABELLED), node('unlabelled', '2')],
    ],
    'the container that requests memory': [
      [
        pending('2 Insufficient memory', {
          others: [{ name: 'cache', ...requests({ memory: '2Gi' }) }],
        }),
        nodes(2),
      ],
      {
        field: `${SPEC}.containers[1].resources.requests.memory`,
        says: 'No node has 2Gi of memory free; the most is 1Gi.',
        korean: '1Gi입니다',
      },
    ],
    'the request of an init container': [
      [
        pending('2 Insufficient cpu', {
          spec: { initContainers: [{ name: 'setup', ...requests({ cpu: '3' }) }] },
        }),
        nodes(2),
      ],
      { field: `${SPEC}.initContainers[0].resources.requests.cpu` },
    ],
    'the room of 100 nodes': [[wanting('3'), nodes(100)]],
    'no room of 101 nodes': [[wanting('3'), nodes(101)], UNKNOWN_ROOM],
    'no room if Nodes may not be read': [
      [real('Node'), wanting('3', `1 Insufficient cpu, ${TAINT}`)],
      { says: 'No node that this Pod may use has 3 CPUs free.' },
    ],
    'no room if some Pods may not be read': [
      [real('Pod/other'), wanting('3'), nodes(2)],
      UNKNOWN_ROOM,
    ],
    'the first reason if unseen nodes differ': [
      [real('Node'), wanting('3', '1 Insufficient cpu, 1 Too many pods')],
      noFit('1 Insufficient cpu', 'containers[0].resources.requests.cpu'),
    ],
    'the first reason if a node has exactly enough': [
      [wanting('2'), nodes(2)],
      noFit('2 Insufficient cpu', 'containers[0].resources.requests.cpu'),
    ],
    'labels that no node has': [
      [pending(SELECTOR, { spec: SSD }), nodes(2)],
      { field: `${SPEC}.nodeSelector`, says: 'No node is labeled disk=ssd,zone=a.' },
    ],
    'the nodes that exist, for a name that none has': [
      [
        pending(SELECTOR, { spec: { nodeSelector: { 'kubernetes.io/hostname': 'x' } } }),
        node('a', '2'),
      ],
      {
        field: `${SPEC}.nodeSelector`,
        says: 'No node is labeled kubernetes.io/hostname=x. The nodes are a.',
        fix: 'Add the node x: addNode x',
      },
    ],
    'a nodeName that no node has': [
      [PINNED, node('a')],
      {
        field: `${SPEC}.nodeName`,
        says: 'There is no node named x. The nodes are a.',
        fix: 'Add the node x: addNode x',
      },
    ],
    'the affinity if a node has the labels': [
      [
        pending(SELECTOR, { spec: { ...SSD, affinity: { nodeAffinity: {} } } }),
        node('ssd', '2', LABELLED),
        nodes(1),
      ],
      noFit(SELECTOR, 'affinity.nodeAffinity'),
    ],
    'the affinity without a selector': [
      pending(SELECTOR, { spec: { affinity: { nodeAffinity: {} } } }),
      noFit(SELECTOR, 'affinity.nodeAffinity'),
    ],
    'no labels if Nodes may not be read': [
      [real('Node'), pending(SELECTOR, { spec: SSD })],
      noFit(SELECTOR, 'nodeSelector'),
    ],
    'a taint if there is no other reason': [pending(TAINT, { spec: SSD }), noFit(TAINT)],
    'what a rule looks for, if its counts are unknown': [
      pending(AVOIDED, { spec: { affinity: { podAntiAffinity: APART } } }),
      {
        field: `${SPEC}.affinity.podAntiAffinity`,
        says: `This Pod cannot be scheduled: ${AVOIDED}. It must not share a rack with a Pod that matches app=web.`,
      },
    ],
    'another reason before a taint': [
      pending(`${TAINT}, 1 node(s) fail topology spread constraints`, {
        spec: { topologySpreadConstraints: [] },
      }),
      noFit('1 node(s) fail topology spread constraints', 'topologySpreadConstraints'),
    ],
    'only the Pods without a node': [
      pending('', { pods: [{}, unschedulable(TAINT, 1, ''), UNBOUND] }),
      { ...noFit(TAINT), pods: 'web-1 web-2', fix: 'Why?: why Pod/web-1' },
    ],
    'an unknown scheduler after 10 s': [
      waitingFor('mine', aged(10)),
      {
        field: `${SPEC}.schedulerName`,
        says: 'No scheduler named mine has picked up this Pod.',
        fix: undefined,
      },
    ],
    'a message that ends after its reasons': [
      [
        real('Node'),
        workload({
          container: requests({ cpu: '3' }),
          pods: [unschedulable('12 Insufficient cpu', 12, '')],
        }),
      ],
      UNKNOWN_ROOM,
    ],
  },
  ignores: {
    'a Pod with a node': workload(),
    'a nodeName that exists': [PINNED, node('x')],
    'a nodeName if Nodes may not be read': [real('Node'), PINNED],
    'a nominated Pod': workload({
      pods: [
        { ...UNBOUND, status: { ...unschedulable(TAINT).status, nominatedNodeName: 'node-1' } },
      ],
    }),
    'a Pod that waits for one that is being deleted': workload({
      pods: [unschedulable(TAINT), DELETED],
    }),
    'an unbound claim': pending('pod has unbound immediate PersistentVolumeClaims'),
    'a missing claim': pending('persistentvolumeclaim "data" not found'),
    'a missing volume': pending("2 node(s) didn't find available persistent volumes to bind"),
    'the default scheduler': waitingFor(undefined, aged(10)),
    'an unknown scheduler for 9 s': waitingFor('mine', aged(9)),
    'a gated Pod': waitingFor(
      'mine',
      condition('PodScheduled', 'False', { reason: 'SchedulingGated' }),
    ),
  },
});

const gated = (seconds: number) =>
  workload({
    spec: { schedulingGates: [{ name: 'quota' }, { name: 'review' }] },
    pods: [{ ...UNBOUND, ...aged(seconds) }],
  });

describeRule('scheduling-gated', {
  usual: {
    object: 'Deployment/web',
    field: `${SPEC}.schedulingGates`,
    says: 'This Pod waits for the scheduling gates quota and review. The scheduler tries no node until you or a controller remove them.',
    pods: 'web-0',
    tone: 'amber',
  },
  reports: { 'gates that stay for 10 s': [gated(10)] },
  ignores: { 'gates of a new Pod': gated(9), 'a Pod without gates': workload() },
});
