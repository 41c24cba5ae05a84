import { MEASURES, podsThat, runsThat, timeUntil } from './noteMeasures.ts';
import type { TimeStep } from './TimeExample.ts';
import { apply, described, load, manifest, script, web } from './timeManifests.ts';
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
  failures,
  restarts,
  oomKills,
  disruptions,
  untilReady,
  untilUnready,
  untilExit,
  staleValues,
} = MEASURES;
const httpGet = { path: '/', port: 80 };
const RESTART = kubectl('rollout restart deployment web');
const DEPLOY = [load(20), { wait: 1 }, RESTART, { wait: 12 }];
const STOP = [kubectl('scale deployment web --replicas=0'), { wait: 12 }];
const PAGE = '/usr/share/nginx/html/index.html';
const KILL: TimeStep = {
  command: { do: 'fault', fault: { kind: 'kill-container', target: 'default/web' } },
};

const sleeps = (seconds: number) => ({ lifecycle: { preStop: { sleep: { seconds } } } });
const grace = (terminationGracePeriodSeconds: number) => ({ terminationGracePeriodSeconds });
const pod = (restartPolicy: string, text: string) =>
  manifest('v1', 'Pod', 'web', { spec: { restartPolicy, containers: [script('web', text)] } });
const settings = (color: string) =>
  apply(manifest('v1', 'ConfigMap', 'settings', { data: { color } }));

function syncPeriod(seconds: number): readonly TimeStep[] {
  const edit = `sed 's/minSyncPeriod: .*/minSyncPeriod: ${seconds}s/'`;
  return [
    kubectl(`-n kube-system get cm kube-proxy -o yaml | ${edit} | kubectl replace -f -`),
    kubectl('-n kube-system delete pod -l k8s-app=kube-proxy'),
  ];
}

function reconfigured(container: object, steps: readonly TimeStep[] = [{ wait: 95 }]) {
  const volumes = [{ name: 'settings', configMap: { name: 'settings' } }];
  return prepared(
    [settings('blue')],
    running(web(1, container, { volumes }), [settings('red'), ...steps]),
  );
}

function losesPage(probe: object) {
  const steps = [
    kubectl(`exec deployment/web -- mv ${PAGE} /tmp/page`),
    { wait: 12 },
    kubectl(`exec deployment/web -- mv /tmp/page ${PAGE}`),
    { wait: 12 },
  ];
  return running(web(1, { readinessProbe: { httpGet, periodSeconds: 2, ...probe } }), steps);
}

function startsSlowly(kind: string, failureThreshold: number, start = 12, seconds = 35) {
  return created(
    web(1, { image, [kind]: { httpGet, periodSeconds: 3, failureThreshold } }, grace(2)),
    seconds,
    `start=${start}s`,
  );
}

const VARIABLE = { envFrom: [{ configMapRef: { name: 'settings' } }] };
const FILE = { volumeMounts: [{ name: 'settings', mountPath: '/config' }] };
const SUB_PATH = { volumeMounts: [{ name: 'settings', mountPath: '/color', subPath: 'color' }] };
const PROXY = script('proxy', 'trap exit TERM; sleep 999 & wait');

const hook = trial([0, 5], failures, 'falls', (s) => running(web(2, sleeps(s)), DEPLOY));
const stopsSlowly = trial([5, 60], untilExit, 'rises', (s) =>
  running(web(1, script('web', 'trap "sleep 99" TERM; sleep 999 & wait'), grace(s)), STOP),
);
const init = trial(['sleep 3', 'sleep 99'], untilReady, 'rises', (text) =>
  created(web(1, {}, { initContainers: [script('migrate', text)] }), 20),
);
const subPath = trial<object>([SUB_PATH, FILE], staleValues, 'falls', (use) => reconfigured(use));
const command = (text: string) =>
  trial([text, 'sleep 999'], restarts, 'falls', (each) => created(web(1, script('web', each)), 20));

/** The trials of the notes about what happens inside a Pod. */
export const CONTAINER_TRIALS = {
  deleted: hook,
  closesEarly: hook,
  preStop: reversed(hook),
  stillServes: reversed(hook),
  closesLater: trial([1, 6], failures, 'falls', (s) =>
    prepared(syncPeriod(4), running(web(2, sleeps(s)), DEPLOY)),
  ),
  rulesLag: trial([4, 1], failures, 'falls', (s) =>
    prepared(syncPeriod(s), running(web(2, sleeps(1)), DEPLOY)),
  ),
  requestsCut: trial(['exit', 'drain'], failures, 'falls', (stop) =>
    running(web(1, { image, ...sleeps(2) }), DEPLOY, `delay=1500ms stop=${stop}`),
  ),
  hookOverdue: trial([3, 20], untilExit, 'rises', (s) =>
    running(
      web(1, { lifecycle: { preStop: { exec: { command: ['sleep', '8'] } } } }, grace(s)),
      STOP,
    ),
  ),
  hookFails: trial(['slep', 'sleep'], untilExit, 'rises', (name) =>
    running(web(1, { lifecycle: { preStop: { exec: { command: [name, '3'] } } } }), STOP),
  ),
  graceOver: stopsSlowly,
  ignoresSignal: trial(['ignore', 'drain'], untilExit, 'falls', (stop) =>
    running(web(1, { image }, grace(5)), STOP, `stop=${stop}`),
  ),
  shellKeepsSignal: trial(['', 'exec '], untilExit, 'falls', (word) =>
    running(web(1, { command: ['sh', '-c', `${word}nginx -g "daemon off;"`] }, grace(5)), STOP),
  ),
  minimumGrace: trial([3, 9], untilExit, 'rises', (s) =>
    running(web(1, { image, ...sleeps(3) }, grace(s)), STOP, 'stop=ignore'),
  ),
  graceRuns: reversed(stopsSlowly),
  exitsInTime: trial([20, 3], untilExit, 'falls', (s) =>
    running(web(1, script('web', 'trap "sleep 6; exit 0" TERM; sleep 999 & wait'), grace(s)), STOP),
  ),
  notListening: trial([6, 3], failures, 'falls', (s) =>
    running(web(1, { image, ...sleeps(2) }), DEPLOY, `start=${s}s`),
  ),
  downButListed: trial(['25s', 'never'], failures, 'falls', (after) =>
    running(web(1, { image }), [load(20), { wait: 12 }], `after=${after} exit=1`),
  ),
  errorResponses: trial(['1s', 'never'], failures, 'falls', (fail) =>
    running(web(1, { image }), [load(2), { wait: 4 }], `fail=${fail}`),
  ),
  requestFails: trial([[], [{}]], failures, 'falls', (ingress) =>
    prepared(
      [
        apply(
          manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', {
            spec: { podSelector: {}, ingress },
          }),
        ),
      ],
      running(web(1), [load(1), { wait: 8 }]),
    ),
  ),
  callFails: trial(['redis', 'cache'], failures, 'falls', (value) =>
    prepared(
      [kubectl('run cache --image=redis:7 --port=6379 --expose')],
      running(web(1, { image, env: [{ name: 'REDIS_HOST', value }] }), [load(1), { wait: 4 }]),
    ),
  ),
  tooSlow: trial([9, 1], failures, 'falls', (s) =>
    running(web(1, { image }), [load(1), { wait: 8 }], `delay=${s}s`),
  ),
  noEndpoints: trial([0, 1], failures, 'falls', (replicas) =>
    running(web(replicas), [load(2), { wait: 4 }]),
  ),
  slowStart: trial([12, 2], restarts, 'falls', (s) => startsSlowly('livenessProbe', 3, s)),
  probeKills: trial([3, 9], restarts, 'falls', (n) => startsSlowly('livenessProbe', n)),
  startupHolds: trial([9, 2], restarts, 'rises', (n) => startsSlowly('startupProbe', n)),
  startupWaits: trial([30, 2], restarts, 'rises', (n) => startsSlowly('startupProbe', n, 60, 20)),
  livenessWaits: trial([9, 1], restarts, 'rises', (initialDelaySeconds) => {
    const livenessProbe = { httpGet, periodSeconds: 1, initialDelaySeconds };
    return created(web(1, { image, livenessProbe }, grace(2)), 18, 'start=8s');
  }),
  stillStarting: trial([60, 2], untilReady, 'falls', (s) =>
    startsSlowly('readinessProbe', 3, s, 12),
  ),
  neverReady: trial(['/healthz', '/'], untilReady, 'falls', (path) =>
    created(web(1, { readinessProbe: { httpGet: { path, port: 80 }, periodSeconds: 2 } }), 20),
  ),
  turnsUnready: trial([2, 5], untilUnready, 'rises', (failureThreshold) =>
    losesPage({ failureThreshold }),
  ),
  readyAgain: trial([1, 5], untilReady, 'rises', (successThreshold) =>
    losesPage({ successThreshold }),
  ),
  becomesReady: trial([4, 9], untilReady, 'rises', (initialDelaySeconds) =>
    created(web(1, { readinessProbe: { httpGet, initialDelaySeconds, periodSeconds: 1 } }), 20),
  ),
  readyAtOnce: trial([undefined, { httpGet }], untilReady, 'rises', (readinessProbe) =>
    created(web(1, { image, readinessProbe }), 20, 'start=5s'),
  ),
  crashes: command('sleep 2; exit 3'),
  logsError: trial(
    [[], [{ name: 'POSTGRES_PASSWORD', value: 'example' }]],
    restarts,
    'falls',
    (env) => created(web(1, { image: 'postgres:16', env }), 12),
  ),
  finishes: command('echo done'),
  staysStopped: trial(['OnFailure', 'Always'], restarts, 'rises', (policy) =>
    created(pod(policy, 'true'), 12),
  ),
  keepsRunning: trial(['sleep 999', 'true'], restarts, 'rises', (text) =>
    created(pod('Always', text), 12),
  ),
  cannotRun: trial(['slep', 'sleep'], untilReady, 'falls', (name) =>
    created(web(1, { image: 'busybox:1.36', command: [name, '99'] }), 20),
  ),
  killed: trial(['Always', 'Never'], restarts, 'falls', (policy) =>
    running(pod(policy, 'sleep 999'), [KILL, { wait: 5 }]),
  ),
  backOff: trial(['Always', 'Never'], restarts, 'falls', (policy) =>
    created(pod(policy, 'exit 1'), 30),
  ),
  probeBackOff: trial(['Always', 'Never'], restarts, 'falls', (restartPolicy) => {
    const livenessProbe = { tcpSocket: { port: 81 }, periodSeconds: 1 };
    const containers = [{ name: 'web', image: 'nginx:1.27', livenessProbe }];
    return created(manifest('v1', 'Pod', 'web', { spec: { restartPolicy, containers } }), 30);
  }),
  postStartFails: trial(['false', 'true'], restarts, 'falls', (name) =>
    created(web(1, { lifecycle: { postStart: { exec: { command: [name] } } } }), 20),
  ),
  postStartHolds: trial([2, 6], untilReady, 'rises', (seconds) =>
    created(web(1, { lifecycle: { postStart: { sleep: { seconds } } } }), 12),
  ),
  initFirst: init,
  initBlocks: reversed(init),
  sidecarFirst: trial(['Always', undefined], untilReady, 'rises', (restartPolicy) =>
    created(web(1, {}, { initContainers: [{ ...PROXY, restartPolicy }] }), 20),
  ),
  sidecarLast: trial(
    ['Always', undefined],
    timeUntil(({ containers }) => containers[0]?.runs[0]?.signals[0]?.at),
    'falls',
    (restartPolicy) =>
      running(web(1, sleeps(5), { initContainers: [{ ...PROXY, restartPolicy }] }), STOP),
  ),
  throttled: trial(
    ['200m', '2'],
    podsThat(({ containers }) => containers[0]?.throttled.length),
    'falls',
    (cpu) =>
      running(
        web(1, { image, resources: { requests: { cpu: '100m' }, limits: { cpu } } }),
        [load(3), { wait: 10 }],
        'cpu=50ms',
      ),
  ),
  overLimit: trial(['64Mi', '512Mi'], oomKills, 'falls', (memory) =>
    created(web(1, { image, resources: { limits: { memory } } }), 20, 'memory=50Mi grow=2Mi/s'),
  ),
  nodeOutOfMemory: trial(['20Gi', '1Gi'], oomKills, 'falls', (memory) =>
    created(web(1, { image }), 10, `memory=${memory}`),
  ),
  aboveRequest: trial(
    ['64Mi', '512Mi'],
    podsThat(({ containers: [c] }) => Math.max(...c!.usage.memory) > c!.memory.request),
    'falls',
    (memory) => created(web(1, { image, resources: { requests: { memory } } }), 10, 'memory=100Mi'),
  ),
  aboveCpuRequest: trial(
    ['50m', '2'],
    podsThat(({ containers: [c] }) => Math.max(...c!.usage.cpu) > c!.cpu.request),
    'falls',
    (cpu) =>
      running(
        web(1, { image, resources: { requests: { cpu } } }),
        [load(3), { wait: 5 }],
        'cpu=50ms',
      ),
  ),
  evicted: trial(['1Gi', '4500Mi'], disruptions, 'falls', (memory) => {
    const nodeSelector = { 'kubernetes.io/hostname': 'worker-2' };
    const rival = {
      name: 'rival',
      image: 'shop/rival:v1',
      resources: { requests: { memory: '2Gi' } },
    };
    return prepared(
      [
        described(rival.image, 'memory=3600Mi'),
        apply(manifest('v1', 'Pod', 'rival', { spec: { nodeSelector, containers: [rival] } })),
      ],
      created(
        web(1, { image, resources: { requests: { memory } } }, { nodeSelector }),
        45,
        'memory=4000Mi grow=5Mi/s',
      ),
    );
  }),
  overStorage: trial(
    ['1Mi', '1Gi'],
    runsThat(({ stop }) => stop),
    'falls',
    (size) =>
      created(
        web(1, {
          ...script('web', 'dd if=/dev/zero of=/tmp/big bs=1M count=5; sleep 999'),
          resources: { limits: { 'ephemeral-storage': size } },
        }),
        25,
      ),
  ),
  staleVariable: trial<object>([VARIABLE, FILE], staleValues, 'falls', (use) => reconfigured(use)),
  staleSubPath: subPath,
  fileUpdated: reversed(subPath),
  staleFile: trial<object>([FILE, {}], staleValues, 'falls', (use) =>
    reconfigured(use, [{ wait: 2 }]),
  ),
  freshConfig: trial([[RESTART], []], staleValues, 'rises', (steps) =>
    reconfigured(VARIABLE, [{ wait: 5 }, ...steps, { wait: 12 }]),
  ),
  unschedulable: trial(['64', '1'], untilReady, 'falls', (cpu) =>
    created(web(1, { resources: { requests: { cpu } } }), 12),
  ),
  pullFails: trial(['nginx:1.277', 'nginx:1.27'], untilReady, 'falls', (name) =>
    created(web(1, { image: name }), 20),
  ),
  cannotCreate: trial(['setings', 'settings'], untilReady, 'falls', (name) =>
    prepared([settings('blue')], created(web(1, { envFrom: [{ configMapRef: { name } }] }), 15)),
  ),
};
