import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import { ago, condition, object } from '../../../../tooling/testing/diagnosis/objects.ts';
import { SPEC, workload } from '../../../../tooling/testing/diagnosis/workloads.ts';

const WARNING = { tone: 'amber', breaks: [] } as const;
const AUTOSCALER = 'HorizontalPodAutoscaler/scaler';
const CANNOT = 'The HPA scaler cannot scale.';
const AVERAGE = { target: { type: 'AverageValue' } };
const CPU = { type: 'Resource', resource: { name: 'cpu', ...AVERAGE } };

/** An autoscaler whose condition has been false for some seconds. */
const inactive = (reason: string, { metric = CPU as object, target = {}, seconds = 5 } = {}) => [
  object('APIService', 'v1beta1.metrics.k8s.io'),
  object(
    'HorizontalPodAutoscaler',
    'scaler',
    { spec: { metrics: [metric] } },
    {
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', ...target },
      },
    },
    condition('ScalingActive', 'False', {
      reason,
      message: 'no metrics',
      lastTransitionTime: ago(seconds),
    }),
  ),
];

describeRule('hpa-cannot-scale', {
  usual: { ...WARNING, object: AUTOSCALER, at: 'Deployment/web', other: AUTOSCALER },
  reports: {
    'a metric without an adapter': [
      [workload(), inactive('FailedGetExternalMetric', { metric: { type: 'External' } })],
      {
        field: 'spec.metrics[0]',
        says: `${CANNOT} A metric of the type External needs an adapter that serves external.metrics.k8s.io, and none is installed.`,
      },
    ],
    'a mistyped resource': [
      [
        workload(),
        inactive('FailedGetResourceMetric', { metric: { ...CPU, resource: { name: 'cpus' } } }),
      ],
      {
        field: 'spec.metrics[0].resource.name',
        says: `${CANNOT} Only cpu and memory are measured, not cpus.`,
        fix: 'Use cpu: set "cpu"',
      },
    ],
    'a container that the Pods lack': [
      [
        workload(),
        inactive('FailedGetContainerResourceMetric', {
          metric: {
            type: 'ContainerResource',
            containerResource: { name: 'cpu', container: 'main' },
          },
        }),
      ],
      {
        field: 'spec.metrics[0].containerResource.container',
        says: `${CANNOT} The Pods of web have no container main.`,
      },
    ],
    'a metric that has been missing for minutes': [
      [workload(), inactive('FailedGetResourceMetric', { seconds: 130 })],
      {
        field: 'spec.metrics[0]',
        says: `${CANNOT} The controller reports: no metrics.`,
        dependsOn: ['metrics'],
      },
    ],
    'a DaemonSet': [
      [
        workload({ kind: 'DaemonSet' }),
        inactive('FailedGetScale', { target: { kind: 'DaemonSet' } }),
      ],
      {
        field: 'spec.scaleTargetRef.kind',
        says: `${CANNOT} A DaemonSet has no replicas to scale.`,
        at: 'DaemonSet/web',
      },
    ],
    'a target without replicas': [
      [workload({ pods: [] }), inactive('ScalingDisabled')],
      {
        object: 'Deployment/web',
        at: undefined,
        field: 'spec.replicas',
        says: `${CANNOT} The Deployment web has 0 replicas, which turns autoscaling off.`,
        fix: 'Set replicas to 1: set 1',
      },
    ],
  },
  ignores: {
    'the wait for the first metrics': [workload(), inactive('FailedGetResourceMetric')],
    'an autoscaler that has been deleted since': [workload(), inactive('AmbiguousSelector')],
    'the kind of an operator': inactive('FailedGetScale', {
      target: { apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout' },
    }),
  },
});

const budget = (spec: object, reason = 'SyncFailed') =>
  object(
    'PodDisruptionBudget',
    'all',
    { spec: { selector: { matchLabels: { app: 'web' } }, ...spec } },
    { status: { disruptionsAllowed: 0, expectedPods: 1 } },
    condition('DisruptionAllowed', 'False', { reason }),
  );
const FINISHED = workload({ kind: 'CronJob', pods: [{ status: { phase: 'Succeeded' } }] });

describeRule('budget-cannot-work', {
  usual: {
    ...WARNING,
    object: 'PodDisruptionBudget/all',
    field: 'spec.maxUnavailable',
    at: 'CronJob/web',
    says: 'The disruption budget all never allows an eviction. Its maxUnavailable needs a number of replicas, which the CronJob web does not have. Leave its Pods out of the selector, or set minAvailable to a whole number.',
  },
  reports: { 'the finished Pod of a Job': [[FINISHED, budget({ maxUnavailable: 1 })]] },
  ignores: {
    'a whole number': [FINISHED, budget({ minAvailable: 1 }, 'InsufficientPods')],
    'a Deployment': [workload(), budget({ maxUnavailable: 1 }, 'InsufficientPods')],
  },
});

const cordoned = (spec: object, podAge: number, kind = 'Deployment') => [
  object('Node', 'node-1', {
    spec: {
      unschedulable: true,
      taints: [{ key: 'node.kubernetes.io/unschedulable', timeAdded: ago(60) }],
    },
  }),
  workload({ kind, spec, pods: [{ metadata: { creationTimestamp: ago(podAge) } }] }),
];
const TOLERANT = { tolerations: [{ operator: 'Exists' }] };

describeRule('cordon-ignored', {
  usual: {
    ...WARNING,
    object: 'Deployment/web',
    field: `${SPEC}.nodeName`,
    pods: 'web-0',
    says: 'A new Pod of web runs on the cordoned node node-1, so a drain does not empty it. nodeName bypasses the scheduler. Use a nodeSelector instead.',
  },
  reports: { 'a nodeName': [cordoned({ nodeName: 'node-1' }, 30)] },
  ignores: {
    'a Pod from before the cordon': cordoned(TOLERANT, 90),
    'a DaemonSet': cordoned(TOLERANT, 30, 'DaemonSet'),
    'a toleration that names the taint': cordoned(
      { tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }] },
      30,
    ),
  },
});
