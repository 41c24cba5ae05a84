import type { BrokenApp } from './BrokenApp.ts';
import {
  CPU_REQUEST,
  edited,
  inNginx,
  inWebPod,
  plus,
  script,
  withAutoscaler,
} from './smallApp.ts';

const WEB = 'Deployment/default/web';
const HPA = 'HorizontalPodAutoscaler/default/web';
const SCALED = withAutoscaler('web', inNginx(CPU_REQUEST));

const budget = (setting: string, app = 'web'): string =>
  `spec: { ${setting}, selector: { matchLabels: { app: ${app} } } }`;

const definition = (plural: string): string =>
  `spec: { group: example.com, scope: Namespaced, names: { plural: ${plural}, kind: Cat }, versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }] }`;

const cronJob = (fields: string): string =>
  plus(
    {
      'batch/v1 CronJob report': `spec: { ${fields}, jobTemplate: { spec: { template: { spec: ${script('true', 'restartPolicy: Never, ')} } } } }`,
    },
    '',
  );

/** The cases of settings that Kubernetes accepts, and then reports in an Event or a condition. */
export const REPORTED_APPS: readonly BrokenApp[] = [
  {
    id: 'service-drops-call',
    object: 'Service/default/api',
    sentence:
      'web cannot call api from worker-1. With internalTrafficPolicy: Local, a node uses only its own endpoints, and the Pods of api run on cp-1.',
    does: 'edit',
    manifest: edited(
      'containers:\n        - name: api',
      'nodeName: cp-1\n      containers:\n        - name: api',
      edited(
        'selector: { app: api }',
        'selector: { app: api }\n  internalTrafficPolicy: Local',
        inWebPod('nodeName: worker-1'),
      ),
    ),
    seconds: 8,
  },
  {
    id: 'service-drops-call',
    variant: 'another proxy',
    object: 'Service/default/api',
    sentence:
      'web calls api, but no node has rules for it. The label service.kubernetes.io/service-proxy-name leaves the Service to another proxy.',
    does: 'edit',
    manifest: edited(
      '  name: api\n',
      '  name: api\n  labels: { service.kubernetes.io/service-proxy-name: mesh }\n',
    ),
    seconds: 8,
  },
  {
    id: 'topology-hints-off',
    object: 'Service/default/api',
    sentence:
      'The annotation service.kubernetes.io/topology-mode has no effect now, so calls to api go to all zones. 1 ready endpoint cannot be divided among 2 zones in proportion to their CPU.',
    does: 'edit',
    needsSecondWorker: true,
    manifest: edited(
      '  name: api\n',
      '  name: api\n  annotations: { service.kubernetes.io/topology-mode: Auto }\n',
    ),
    seconds: 10,
  },
  {
    id: 'readiness-fails',
    variant: 'a gate',
    object: WEB,
    sentence:
      'The readiness gate example.com/in-balancer keeps the Pods of web unready. No controller has set that condition to True.',
    does: 'line',
    manifest: inWebPod('readinessGates: [{ conditionType: example.com/in-balancer }]'),
    seconds: 40,
  },
  {
    id: 'cronjob-never-runs',
    object: 'CronJob/default/report',
    sentence:
      'The CronJob report never runs. No date matches the schedule 0 0 30 2 *. To pause it, set suspend: true.',
    does: 'line',
    manifest: cronJob("schedule: '0 0 30 2 *'"),
    seconds: 5,
  },
  {
    id: 'resize-stuck',
    object: 'Pod/default/small',
    sentence:
      "The Pod small keeps its old resources, because its node cannot resize it: Node didn't have enough resource: cpu, requested: 3500, used: 1100, capacity: 4000.",
    does: 'inspect',
    manifest: plus(
      Object.fromEntries(
        ['small', 'other'].map((name) => [
          `v1 Pod ${name}`,
          'spec: { nodeName: worker-1, containers: [{ name: main, image: nginx:1.27, resources: { requests: { cpu: 1 } } }] }',
        ]),
      ),
      '',
    ),
    kubectl: `patch pod small --subresource resize -p '{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"3500m"}}}]}}'`,
    seconds: 5,
  },
  {
    id: 'volume-not-reclaimed',
    object: 'PersistentVolume/disk',
    sentence:
      'The reclaim policy Delete has failed for the PersistentVolume disk, so no claim can use it: host_path deleter only supports /tmp/.+ but received provided /data.',
    does: 'line',
    manifest: plus(
      {
        'v1 PersistentVolume disk':
          'spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /data }, persistentVolumeReclaimPolicy: Delete }',
        'v1 PersistentVolumeClaim data':
          "spec: { storageClassName: '', accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }",
      },
      '',
    ),
    kubectl: 'delete pvc data --wait=false',
    seconds: 5,
  },
  {
    id: 'api-service-unavailable',
    object: 'APIService/v1.example.com',
    sentence:
      'The API v1.example.com is unavailable, so its requests fail and no Namespace can finish terminating. Its Service default/adapter does not exist.',
    does: 'type',
    manifest: plus({
      'apiregistration.k8s.io/v1 APIService v1.example.com':
        'spec: { group: example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 100, service: { namespace: default, name: adapter } }',
    }),
    seconds: 8,
  },
  {
    id: 'crd-name-conflict',
    object: 'CustomResourceDefinition/kittens.example.com',
    sentence:
      'The API server does not accept the names of the CustomResourceDefinition kittens.example.com: "CatList" is already in use. Each name must be unique within its group.',
    does: 'line',
    manifest: plus(
      {
        'apiextensions.k8s.io/v1 CustomResourceDefinition cats.example.com': definition('cats'),
        'apiextensions.k8s.io/v1 CustomResourceDefinition kittens.example.com':
          definition('kittens'),
      },
      '',
    ),
    seconds: 5,
  },
  {
    id: 'hpa-cannot-scale',
    addon: 'metrics-server',
    object: 'HorizontalPodAutoscaler/default/memory',
    sentence:
      'The HPA memory cannot scale. Its Pods also belong to the HPA web, and then none of them scales. Use one HPA with all the metrics.',
    does: 'line',
    manifest: plus(
      {
        'autoscaling/v2 HorizontalPodAutoscaler memory':
          'spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, maxReplicas: 4, metrics: [{ type: Resource, resource: { name: memory, target: { type: AverageValue, averageValue: 1Gi } } }] }',
      },
      SCALED,
    ),
    seconds: 35,
  },
  {
    id: 'hpa-cannot-scale',
    variant: 'an old group',
    addon: 'metrics-server',
    object: HPA,
    sentence: 'The HPA web cannot scale. The apiVersion of a Deployment is apps/v1.',
    does: 'edit',
    manifest: edited('{ apiVersion: apps/v1', '{ apiVersion: extensions/v1beta1', SCALED),
    seconds: 20,
  },
  {
    id: 'budget-cannot-work',
    object: 'PodDisruptionBudget/default/all',
    sentence:
      'The Pods of web cannot be evicted, so a drain would fail. The disruption budgets all and web both select them, and a Pod may have only one.',
    does: 'line',
    manifest: plus({
      'policy/v1 PodDisruptionBudget all': 'spec: { maxUnavailable: 1, selector: {} }',
      'policy/v1 PodDisruptionBudget web': budget('minAvailable: 1'),
    }),
    seconds: 5,
  },
  {
    id: 'cordon-ignored',
    object: WEB,
    sentence:
      'A new Pod of web runs on the cordoned node worker-1, so a drain does not empty it. This toleration also covers the taint of a cordon. Limit it with a key.',
    does: 'line',
    manifest: inWebPod(
      'tolerations: [{ operator: Exists }]\n      nodeSelector: { kubernetes.io/hostname: worker-1 }',
    ),
    kubectl: 'drain worker-1 --ignore-daemonsets --pod-selector app=web',
    seconds: 5,
  },
];
