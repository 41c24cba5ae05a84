import type { TimeExample, TimeStep } from './TimeExample.ts';
import {
  apply,
  described,
  load,
  manifest,
  script,
  SERVICE_AND_CLIENT,
  web,
  webSpec,
} from './timeManifests.ts';

const WEB = 'Deployment/default/web';
const IMAGE = 'shop/web:v1';
const httpGet = { path: '/', port: 80 };
const READY = { readinessProbe: { httpGet, periodSeconds: 2 } };
const SLOW = { image: IMAGE, livenessProbe: { httpGet, periodSeconds: 10, failureThreshold: 3 } };
const RESTART: TimeStep = { run: 'kubectl rollout restart deployment web' };
const POWER_OFF: TimeStep = {
  command: { do: 'fault', fault: { kind: 'stop', target: 'worker-2', how: 'power' } },
};

/** A workload from the moment that it is applied. */
function started(workload: object, seconds: number, description = '', subject = WEB): TimeExample {
  const setup = description ? [described(IMAGE, description)] : [];
  return { subject, setup, steps: [apply(workload), { wait: seconds }] };
}

/** A Deployment that is ready and receives requests when the steps begin. */
function serving(
  workload: object,
  requests: TimeStep,
  steps: readonly TimeStep[],
  description = '',
): TimeExample {
  const before = description ? [described(IMAGE, description)] : [];
  const setup = [
    ...before,
    apply(workload, ...SERVICE_AND_CLIENT),
    { wait: 30 },
    requests,
    { wait: 2 },
  ];
  return { subject: WEB, setup, steps };
}

/** A value that changes while a Pod uses it as a variable, a mounted file and a subPath. */
function reconfigured(
  kind: 'ConfigMap' | 'Secret',
  key: string,
  values: readonly [string, string],
): TimeExample {
  const isSecret = kind === 'Secret';
  const name = 'settings';
  const source = (value: string) =>
    manifest('v1', kind, name, { [isSecret ? 'stringData' : 'data']: { [key]: value } });
  const valueFrom = { [isSecret ? 'secretKeyRef' : 'configMapKeyRef']: { name, key } };
  const container = {
    env: [{ name: key.toUpperCase(), valueFrom }],
    volumeMounts: [
      { name, mountPath: '/config' },
      { name, mountPath: `/etc/${key}`, subPath: key },
    ],
  };
  const volumes = [
    isSecret ? { name, secret: { secretName: name } } : { name, configMap: { name } },
  ];
  return {
    subject: WEB,
    setup: [apply(source(values[0]), web(1, container, { volumes })), { wait: 30 }],
    steps: [apply(source(values[1])), { wait: 100 }, ...(isSecret ? [] : [RESTART, { wait: 20 }])],
  };
}

function jobSpec(text: string): object {
  const spec = { restartPolicy: 'Never', containers: [script('report', text)] };
  return { backoffLimit: 3, template: { spec } };
}

const AUTOSCALER = manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
  spec: {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    minReplicas: 1,
    maxReplicas: 4,
    metrics: [
      {
        type: 'Resource',
        resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } },
      },
    ],
    behavior: { scaleDown: { stabilizationWindowSeconds: 60 } },
  },
});

/** An example of everything that the Over time picture explains, for unit tests and the gallery. */
export const TIME_EXAMPLES = {
  deploy: serving(web(3, READY), load(20), [RESTART, { wait: 15 }]),
  preStop: serving(
    web(3, { ...READY, lifecycle: { preStop: { sleep: { seconds: 5 } } } }),
    load(20),
    [RESTART, { wait: 20 }],
  ),
  sigkill: serving(
    web(2, { ...READY, image: IMAGE }, { terminationGracePeriodSeconds: 10 }),
    load(5),
    [RESTART, { wait: 25 }],
    'stop=ignore',
  ),
  liveness: started(web(1, SLOW), 150, 'start=45s'),
  startup: started(
    web(1, { ...SLOW, startupProbe: { httpGet, periodSeconds: 5, failureThreshold: 12 } }),
    80,
    'start=45s',
  ),
  readiness: serving(web(2, { readinessProbe: { httpGet, periodSeconds: 5 } }), load(5), [
    { run: 'kubectl exec deployment/web -- rm /usr/share/nginx/html/index.html' },
    { wait: 30 },
  ]),
  crashLoop: started(web(1, script('web', 'sleep 5; exit 1')), 120),
  initAndSidecar: started(
    web(1, READY, {
      initContainers: [
        script('migrate', 'sleep 6'),
        { ...script('proxy', 'sleep 86400'), restartPolicy: 'Always' },
        script('warm-up', 'sleep 4'),
      ],
    }),
    30,
  ),
  throttled: {
    subject: WEB,
    setup: [
      described(IMAGE, 'cpu=50ms'),
      apply(
        web(1, { image: IMAGE, resources: { requests: { cpu: '100m' }, limits: { cpu: '200m' } } }),
        ...SERVICE_AND_CLIENT,
      ),
      { wait: 30 },
    ],
    steps: [load(3), { wait: 40 }],
  },
  oomKilled: started(
    web(1, {
      image: IMAGE,
      resources: { requests: { memory: '64Mi' }, limits: { memory: '128Mi' } },
    }),
    100,
    'memory=50Mi grow=2Mi/s',
  ),
  evicted: started(
    web(1, { image: IMAGE, resources: { requests: { memory: '1Gi' } } }),
    150,
    'memory=7300Mi grow=5Mi/s',
  ),
  configMap: reconfigured('ConfigMap', 'color', ['blue', 'red']),
  secret: reconfigured('Secret', 'password', ['first-hunter2', 'second-hunter2']),
  keepAlive: serving(web(2, READY), load(10, { keepAlive: true, connections: 4 }), [
    { run: 'kubectl scale deployment web --replicas=4' },
    { wait: 30 },
  ]),
  autoscaler: {
    subject: WEB,
    setup: [
      { run: 'minikube addons enable metrics-server' },
      described(IMAGE, 'cpu=100ms'),
      apply(
        web(1, { image: IMAGE, resources: { requests: { cpu: '200m' } } }),
        AUTOSCALER,
        ...SERVICE_AND_CLIENT,
      ),
      { wait: 60 },
    ],
    steps: [load(3), { wait: 75 }, { command: { do: 'stopLoad' } }, { wait: 135 }],
  },
  job: started(
    manifest('batch/v1', 'Job', 'report', { spec: jobSpec('sleep 4; exit 1') }),
    110,
    '',
    'Job/default/report',
  ),
  cronJob: started(
    manifest('batch/v1', 'CronJob', 'report', {
      spec: {
        schedule: '* * * * *',
        concurrencyPolicy: 'Forbid',
        jobTemplate: { spec: jobSpec('sleep 70') },
      },
    }),
    240,
    '',
    'CronJob/default/report',
  ),
  statefulSet: started(
    manifest('apps/v1', 'StatefulSet', 'web', {
      spec: webSpec(3, { readinessProbe: { httpGet, initialDelaySeconds: 5, periodSeconds: 2 } }),
    }),
    50,
    '',
    'StatefulSet/default/web',
  ),
  nodeDies: serving(web(3), load(2), [POWER_OFF, { wait: 380 }]),
  nodeDrained: {
    subject: 'Node/worker-2',
    setup: [apply(web(6, { lifecycle: { preStop: { sleep: { seconds: 5 } } } })), { wait: 30 }],
    steps: [{ run: 'kubectl drain worker-2 --ignore-daemonsets' }, { wait: 10 }],
  },
  manyPods: serving(web(20, READY), load(20), [RESTART, { wait: 20 }]),
} satisfies Record<string, TimeExample>;
