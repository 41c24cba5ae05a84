import { MEASURES, podsThat } from './noteMeasures.ts';
import type { TimeStep } from './TimeExample.ts';
import {
  apply,
  load,
  manifest,
  script,
  SERVICE_AND_CLIENT,
  web,
  webSpec,
} from './timeManifests.ts';
import {
  created,
  kubectl,
  OWN_IMAGE as image,
  prepared,
  reversed,
  running,
  trial,
} from './ExamplePair.ts';

const {
  pods,
  failures,
  idlePods,
  disruptions,
  untilCreated,
  untilDeleted,
  untilUnready,
  untilLastPod,
} = MEASURES;
const RESTART = kubectl('rollout restart deployment web');
const NODE = 'worker-2';
const power = (kind: 'stop' | 'start'): TimeStep => ({
  command: { do: 'fault', fault: { kind, target: NODE, how: 'power' } },
});
const deletions = podsThat(({ deletedAt }) => deletedAt);
const SLOW = {
  readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 3, periodSeconds: 1 },
  lifecycle: { preStop: { sleep: { seconds: 3 } } },
};

function workload(kind: string, fields: object, pod: object = {}): object {
  return manifest('apps/v1', kind, 'web', { spec: { ...webSpec(2, SLOW, pod), ...fields } });
}

/** One Pod that prefers the node which the trials disturb. */
function onNode(tolerationSeconds = 10, kind = 'Deployment'): object {
  const preference = {
    matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [NODE] }],
  };
  const nodeAffinity = {
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }],
  };
  const tolerations = [
    {
      key: 'node.kubernetes.io/unreachable',
      operator: 'Exists',
      effect: 'NoExecute',
      tolerationSeconds,
    },
  ];
  return workload(kind, { replicas: 1 }, { affinity: { nodeAffinity }, tolerations });
}

function monitored(graceSeconds: number) {
  const edit = `s/^    - kube-controller-manager$/&\\n    - --node-monitor-grace-period=${graceSeconds}s/`;
  const run = `ssh cp-1 "sudo sed -i '${edit}' /etc/kubernetes/manifests/kube-controller-manager.yaml"`;
  return prepared([{ run }, { wait: 40 }], running(onNode(), [power('stop'), { wait: 35 }]));
}

function jobSpec(text: string, fields: object = {}, restartPolicy = 'Never'): object {
  const containers = [script('report', text)];
  return {
    ...fields,
    template: { spec: { restartPolicy, terminationGracePeriodSeconds: 2, containers } },
  };
}

function job(...parts: Parameters<typeof jobSpec>) {
  return created(manifest('batch/v1', 'Job', 'web', { spec: jobSpec(...parts) }), 30);
}

function cronJob(text: string, fields: object) {
  const spec = { schedule: '* * * * *', ...fields, jobTemplate: { spec: jobSpec(text) } };
  return created(manifest('batch/v1', 'CronJob', 'web', { spec }), 130);
}

function autoscaled({
  target = 50,
  maxReplicas = 3,
  window = 15,
  hasRequest = true,
  replicas = 1,
}) {
  const resource = { name: 'cpu', target: { type: 'Utilization', averageUtilization: target } };
  const spec = {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    maxReplicas,
    metrics: [{ type: 'Resource', resource }],
    behavior: { scaleDown: { stabilizationWindowSeconds: window } },
  };
  const steps = [
    load(2),
    { wait: 35 },
    apply(manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { spec })),
    { wait: 50 },
  ];
  const resources = hasRequest ? { requests: { cpu: '100m' } } : {};
  return prepared(
    [{ run: 'minikube addons enable metrics-server' }],
    running(web(replicas, { image, resources }), steps, 'cpu=100ms'),
  );
}

function competing(priorityClassName: string) {
  const classes = Object.entries({ low: 1, high: 9 }).map(([name, value]) =>
    manifest('scheduling.k8s.io/v1', 'PriorityClass', name, { value }),
  );
  const nodeSelector = { 'kubernetes.io/hostname': NODE };
  const resources = { requests: { memory: '5Gi' } };
  const spec = {
    priorityClassName: 'high',
    nodeSelector,
    containers: [{ name: 'rival', image, resources }],
  };
  const steps = [apply(manifest('v1', 'Pod', 'rival', { spec })), { wait: 5 }];
  return prepared(
    [apply(...classes)],
    running(web(1, { resources }, { priorityClassName, nodeSelector }), steps),
  );
}

function losesPod(kind: string) {
  const { selector, template } = webSpec(1) as { selector: object; template: { spec: object } };
  const object =
    kind === 'Pod'
      ? manifest('v1', kind, 'web', { spec: template.spec })
      : manifest('apps/v1', kind, 'web', { spec: { selector, template } });
  return running(object, [kubectl('delete $(kubectl get pods -o name | tail -n 1)'), { wait: 8 }]);
}

const keepAlive = trial([true, false], idlePods, 'falls', (isKept) =>
  running(web(1), [
    load(5, { keepAlive: isKept, connections: 1 }),
    { wait: 2 },
    kubectl('scale deployment web --replicas=2'),
    { wait: 15 },
  ]),
);
const concurrency = trial(['Forbid', 'Allow'], pods, 'rises', (concurrencyPolicy) =>
  cronJob('sleep 200', { concurrencyPolicy }),
);
const noticed = trial([20, 90], untilUnready, 'rises', monitored);
const replacement = trial(['Deployment', 'StatefulSet'], pods, 'falls', (kind) =>
  running(onNode(10, kind), [power('stop'), { wait: 80 }]),
);
const budget = trial([1, 0], disruptions, 'rises', (minAvailable) => {
  const spec = { minAvailable, selector: { matchLabels: { app: 'web' } } };
  const steps = [kubectl(`drain ${NODE} --ignore-daemonsets --timeout=12s || true`), { wait: 5 }];
  return prepared(
    [apply(manifest('policy/v1', 'PodDisruptionBudget', 'web', { spec }))],
    running(onNode(), steps),
  );
});

/** The trials of the notes about what controllers do with Pods. */
export const CONTROLLER_TRIALS = {
  keptAlive: keepAlive,
  sharesTraffic: reversed(keepAlive),
  sticksToPod: trial(['ClientIP', 'None'], idlePods, 'falls', (sessionAffinity) => {
    const example = running(web(2), [load(5), { wait: 5 }]);
    const [service, client] = SERVICE_AND_CLIENT as [{ spec: object }, object];
    const sticky = { ...service, spec: { ...service.spec, sessionAffinity } };
    return { ...example, setup: [apply(web(2), sticky, client), { wait: 25 }] };
  }),
  withinTarget: trial([400, 50], pods, 'rises', (target) => autoscaled({ target })),
  scalesUp: trial([50, 400], pods, 'falls', (target) => autoscaled({ target })),
  scalesDown: trial([400, 50], deletions, 'falls', (target) => autoscaled({ target, replicas: 3 })),
  scaleCapped: trial([3, 6], pods, 'rises', (maxReplicas) => autoscaled({ maxReplicas })),
  scaleHeld: trial([90, 15], untilDeleted, 'falls', (window) =>
    autoscaled({ target: 400, replicas: 3, window }),
  ),
  noMetrics: trial([false, true], pods, 'rises', (hasRequest) => autoscaled({ hasRequest })),
  jobRetries: trial(['Never', 'OnFailure'], pods, 'falls', (policy) => job('exit 1', {}, policy)),
  jobGivesUp: trial([0, 1], pods, 'rises', (backoffLimit) => job('exit 1', { backoffLimit })),
  jobDeadline: trial([8, 16], untilDeleted, 'rises', (activeDeadlineSeconds) =>
    job('sleep 99', { activeDeadlineSeconds }),
  ),
  jobRejected: trial([1, 2], pods, 'rises', (code) =>
    job('exit 1', {
      podFailurePolicy: {
        rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [code] } }],
      },
    }),
  ),
  jobCompletes: trial([2, 3], pods, 'rises', (completions) => job('sleep 1', { completions })),
  jobParallel: trial([1, 2], untilLastPod, 'falls', (parallelism) =>
    job('sleep 1', { completions: 2, parallelism }),
  ),
  jobLingers: trial(
    [false, true],
    podsThat(({ status }) => status.at(-1)?.value === 'Completed'),
    'rises',
    (isSidecar) => {
      const work = script('report', 'sleep 2');
      const proxy = { name: 'proxy', image: 'nginx:1.27' };
      const lists = isSidecar
        ? { containers: [work], initContainers: [{ ...proxy, restartPolicy: 'Always' }] }
        : { containers: [work, proxy] };
      const template = { spec: { restartPolicy: 'Never', ...lists } };
      return created(manifest('batch/v1', 'Job', 'web', { spec: { template } }), 15);
    },
  ),
  suspended: trial([true, false], pods, 'rises', (suspend) => job('sleep 1', { suspend })),
  runStarts: trial(['* * * * *', '*/2 * * * *'], pods, 'falls', (schedule) =>
    cronJob('sleep 1', { schedule }),
  ),
  notDue: trial(['0 3 2 2 *', '* * * * *'], pods, 'rises', (schedule) =>
    cronJob('sleep 1', { schedule }),
  ),
  runHeld: concurrency,
  runsOverlap: reversed(concurrency),
  runReplaces: trial(['Replace', 'Allow'], deletions, 'falls', (concurrencyPolicy) =>
    cronJob('sleep 200', { concurrencyPolicy }),
  ),
  createsInOrder: trial(
    ['OrderedReady', 'Parallel'],
    untilLastPod,
    'falls',
    (podManagementPolicy) => created(workload('StatefulSet', { podManagementPolicy }), 25),
  ),
  removesInOrder: trial(['OrderedReady', 'Parallel'], deletions, 'rises', (podManagementPolicy) =>
    running(workload('StatefulSet', { podManagementPolicy }), [
      kubectl('scale sts web --replicas=0'),
      { wait: 2 },
    ]),
  ),
  updatesInOrder: trial(['RollingUpdate', 'OnDelete'], deletions, 'falls', (type) =>
    running(workload('StatefulSet', { updateStrategy: { type } }), [
      kubectl('set env sts/web A=1'),
      { wait: 25 },
    ]),
  ),
  rolloutWaits: trial([0, 1], untilDeleted, 'falls', (maxUnavailable) =>
    running(workload('Deployment', { strategy: { rollingUpdate: { maxUnavailable } } }), [
      RESTART,
      { wait: 25 },
    ]),
  ),
  paused: trial([true, false], pods, 'rises', (paused) =>
    created(workload('Deployment', { paused }), 3),
  ),
  minReady: trial([8, 2], untilDeleted, 'falls', (minReadySeconds) =>
    running(workload('Deployment', { minReadySeconds }), [RESTART, { wait: 20 }]),
  ),
  recreates: trial(['Recreate', 'RollingUpdate'], failures, 'falls', (type) =>
    running(workload('Deployment', { strategy: { type } }), [load(2), RESTART, { wait: 15 }]),
  ),
  podsRejected: trial(['2', '1'], pods, 'rises', (cpu) =>
    prepared(
      [kubectl('create quota small --hard=cpu=1'), { wait: 2 }],
      created(web(1, { resources: { requests: { cpu } } }), 10),
    ),
  ),
  nodeNoticed: noticed,
  nodeSilent: reversed(noticed),
  tolerated: trial([10, 20], untilCreated, 'rises', (s) =>
    running(onNode(s), [power('stop'), { wait: 80 }]),
  ),
  nodeReturns: trial([99, 1], deletions, 'rises', (s) =>
    running(onNode(s), [power('stop'), { wait: 65 }, power('start'), { wait: 20 }]),
  ),
  replaced: replacement,
  notReplaced: reversed(replacement),
  forceDeleted: trial(['--force', '--wait=false'], pods, 'falls', (flag) =>
    running(onNode(10, 'StatefulSet'), [
      power('stop'),
      { wait: 5 },
      kubectl(`delete pod web-0 ${flag}`),
      { wait: 5 },
    ]),
  ),
  keepsName: trial(['StatefulSet', 'Pod'], pods, 'falls', losesPod),
  keepsNode: trial(['DaemonSet', 'Pod'], untilCreated, 'rises', losesPod),
  noController: trial(['Pod', 'StatefulSet'], pods, 'rises', losesPod),
  tainted: trial(['NoExecute', 'NoSchedule'], disruptions, 'falls', (effect) =>
    running(onNode(), [kubectl(`taint node ${NODE} repair:${effect}`), { wait: 5 }]),
  ),
  tolerationEnds: trial([2, 5], untilDeleted, 'rises', (tolerationSeconds) => {
    const tolerations = [
      { key: 'repair', operator: 'Exists', effect: 'NoExecute', tolerationSeconds },
    ];
    const steps = [kubectl(`taint node ${NODE} repair:NoExecute`), { wait: 7 }];
    return running(web(1, {}, { nodeName: NODE, tolerations }), steps);
  }),
  budgetHolds: budget,
  drained: reversed(budget),
  preempted: trial(['low', 'high'], disruptions, 'falls', competing),
};
