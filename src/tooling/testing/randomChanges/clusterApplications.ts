import type { Application } from './applications.ts';
import { configMap, echo, object, service, workload } from './applications.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const ZONE = 'topology.kubernetes.io/zone';
const HOST = 'kubernetes.io/hostname';
const NGINX = 'image: nginx:1.27';
const REPLICAS = { spec: 'replicas: 2' };

const pods = (app: string, key: string): string =>
  `topologyKey: ${key}, labelSelector: { matchLabels: { app: ${app} } }`;

/** nginx on each worker, which calls the Service `api`. */
const FRONT = [
  configMap('proxy', {
    'proxy.conf': 'server { listen 80; location / { proxy_pass http://api:5000; } }',
  }),
  service('front', 'port: 80'),
  workload('front', `${NGINX}, volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]`, {
    kind: 'DaemonSet',
    spec: '',
    pod: 'volumes: [{ name: config, configMap: { name: proxy } }]',
  }),
];

const api = (policy: string) =>
  service('api', 'port: 5000', `selector: { app: api }, internalTrafficPolicy: ${policy}`);

const autoscaler = (name: string, metric: string) =>
  object(
    'HorizontalPodAutoscaler',
    name,
    `spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ${name} }, minReplicas: 1, maxReplicas: 3, metrics: [${metric}] }`,
  );

const budget = (name: string, setting: string) =>
  object(
    'PodDisruptionBudget',
    name,
    `spec: { ${setting}, selector: { matchLabels: { app: ${name} } } }`,
  );

/** The applications in which only the fields of one of Kubernetes' own subjects are changed. */
export const CLUSTER_APPLICATIONS: Readonly<Record<string, readonly Application[]>> = {
  scheduling: [
    {
      name: 'spread over zones',
      urls: ['web/'],
      fields: /affinity|topologySpread|resources/,
      objects: [
        service('web', 'port: 80'),
        workload('web', `${NGINX}, resources: { requests: { cpu: 600m, memory: 900Mi } }`, {
          spec: 'replicas: 4',
          pod: `topologySpreadConstraints: [{ maxSkew: 1, minDomains: 2, whenUnsatisfiable: DoNotSchedule, ${pods('web', ZONE)} }], affinity: { nodeAffinity: { ${REQUIRED}: { nodeSelectorTerms: [{ matchExpressions: [{ key: ${ZONE}, operator: In, values: [zone-a, zone-b] }] }] } } }`,
        }),
      ],
    },
    {
      name: 'a cache beside each server',
      urls: ['web/'],
      fields: /affinity|tolerations|nodeSelector|replicas/,
      objects: [
        service('web', 'port: 80'),
        workload('cache', 'image: redis:7.4', {
          ...REPLICAS,
          pod: `affinity: { podAntiAffinity: { ${REQUIRED}: [{ ${pods('cache', HOST)} }] } }`,
        }),
        workload('web', NGINX, {
          ...REPLICAS,
          pod: `affinity: { podAffinity: { ${REQUIRED}: [{ ${pods('cache', HOST)} }] } }`,
        }),
        workload('audit', NGINX, {
          pod: `nodeSelector: { ${HOST}: cp-1 }, tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }]`,
        }),
      ],
    },
  ],
  traffic: [
    {
      name: 'one backend for all nodes',
      urls: ['front/'],
      fields: /TrafficPolicy/,
      objects: [...FRONT, api('Cluster'), workload('api', echo(5000))],
    },
    {
      name: 'a backend on each node',
      urls: ['front/'],
      fields: /TrafficPolicy|replicas|affinity/,
      objects: [
        ...FRONT,
        api('Local'),
        workload('api', echo(5000), {
          ...REPLICAS,
          pod: `affinity: { podAntiAffinity: { ${REQUIRED}: [{ ${pods('api', HOST)} }] } }`,
        }),
      ],
    },
  ],
  autoscalers: [
    {
      name: 'two autoscalers',
      addon: 'metrics-server',
      urls: ['web/'],
      fields: /^Horizontal|resources/,
      objects: [
        service('web', 'port: 80'),
        workload('web', `${NGINX}, resources: { requests: { cpu: 100m } }`),
        workload('jobs', NGINX),
        autoscaler(
          'web',
          '{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }',
        ),
        autoscaler(
          'jobs',
          '{ type: ContainerResource, containerResource: { container: jobs, name: memory, target: { type: AverageValue, averageValue: 500Mi } } }',
        ),
      ],
    },
  ],
  budgets: [
    {
      name: 'drained with two budgets',
      urls: ['web/'],
      fields: /^PodDisruption|replicas/,
      isDrained: true,
      objects: [
        service('web', 'port: 80'),
        workload('web', NGINX, REPLICAS),
        workload('jobs', NGINX, REPLICAS),
        budget('web', 'minAvailable: 1'),
        budget('jobs', 'maxUnavailable: 1'),
      ],
    },
  ],
  webhooks: [
    {
      name: 'Pods that a webhook labels',
      addon: 'webhook',
      urls: ['web/'],
      fields: /webhooks/,
      objects: [
        object(
          'MutatingWebhookConfiguration',
          'label',
          `webhooks: [{ name: label.example.com, sideEffects: None, admissionReviewVersions: [v1], failurePolicy: Fail, clientConfig: { caBundle: CA, service: { namespace: hooks, name: hook, port: 443, path: /add-label } }, rules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }] }]`,
        ),
        service('web', 'port: 80'),
        workload('web', NGINX),
      ],
    },
  ],
};
