import { created, kubectl, OWN_IMAGE as image, prepared, running } from './ExamplePair.ts';
import type { TimeExample, TimeStep } from './TimeExample.ts';
import { apply, load, manifest, script, web } from './timeManifests.ts';

const HOOK = { lifecycle: { preStop: { sleep: { seconds: 6 } } } };
const PROBE = {
  readinessProbe: { exec: { command: ['test', '!', '-e', '/tmp/busy'] }, periodSeconds: 1 },
};
const BUSY = [{ wait: 1 }, kubectl('exec deployment/web -- touch /tmp/busy'), { wait: 10 }];
const ON_NODE = { nodeName: 'worker-2' };
const OFF: readonly TimeStep[] = [
  { command: { do: 'fault', fault: { kind: 'stop', target: 'worker-2', how: 'power' } } },
  { wait: 3 },
];
const slowToStop = (terminationGracePeriodSeconds: number) =>
  web(1, script('web', 'trap "sleep 99" TERM; sleep 999 & wait'), {
    terminationGracePeriodSeconds,
  });
const patchService = (spec: object) =>
  kubectl(`patch service web -p '${JSON.stringify({ spec })}'`);

/** Runs for the captions that no trial of a note shows. */
export const CAPTION_EXAMPLES = {
  lastPodGone: running(web(1, HOOK), [
    load(4),
    kubectl('scale deployment web --replicas=0'),
    { wait: 14 },
  ]),
  unreadyButConnected: running(web(1, PROBE), [
    load(4, { keepAlive: true, connections: 1 }),
    ...BUSY,
  ]),
  requestFails: running(web(1), [
    load(4),
    patchService({ selector: { app: 'other' } }),
    { wait: 6 },
  ]),
  downButListed: prepared(
    [apply(web(1))],
    running(
      {
        ...manifest('v1', 'Pod', 'web', {
          spec: { restartPolicy: 'Never', containers: [{ name: 'web', image: 'nginx:1.27' }] },
        }),
        metadata: { name: 'web', labels: { app: 'web' } },
      },
      [load(50), { wait: 1 }, kubectl('exec web -- nginx -s stop || true'), { wait: 5 }],
    ),
  ),
  oldHook: running(web(2), [load(20), apply(web(2, HOOK)), { wait: 8 }]),
  oldGrace: running(slowToStop(3), [apply(slowToStop(9)), { wait: 10 }]),
  notPulled: created(web(1, { image, imagePullPolicy: 'Never' }), 9),
  nodeLostNoOwner: running(
    manifest('v1', 'Pod', 'web', { spec: { ...ON_NODE, containers: [{ name: 'web', image }] } }),
    OFF,
  ),
  nodeLostPodsStay: running(web(1, {}, { ...ON_NODE, tolerations: [{ operator: 'Exists' }] }), OFF),
  rollback: running(web(1), [
    kubectl('set env deployment/web A=1'),
    { wait: 5 },
    kubectl('rollout undo deployment/web'),
    { wait: 8 },
  ]),
  starts: running(web(1), [kubectl('scale deployment web --replicas=2'), { wait: 8 }]),
} satisfies Record<string, TimeExample>;

/** Runs in which a caption's general sentence would be false. */
export const COUNTEREXAMPLES = {
  unready: running(web(1, PROBE), [
    patchService({ publishNotReadyAddresses: true }),
    load(4),
    ...BUSY,
  ]),
  starts: running(web(1), [
    patchService({ publishNotReadyAddresses: true }),
    kubectl('scale deployment web --replicas=2'),
    { wait: 8 },
  ]),
  noController: running(
    manifest('v1', 'Pod', 'web', {
      spec: { restartPolicy: 'Never', containers: [script('web', 'true')] },
    }),
    [kubectl('delete pod web'), { wait: 3 }],
  ),
} satisfies Record<string, TimeExample>;
