import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { plus } from '../../../tooling/testing/smallApp.ts';
import { applicationOf } from '../../../worker/answers/application/applicationOf.ts';
import { isReady } from '../../../worker/answers/diagnosis/WorkloadSubject.ts';
import { ClusterIndex } from '../../../worker/read/ClusterIndex.ts';
import { sourceOf } from '../../../worker/simulated/sourceOf.ts';
import { podVerdict } from './applicationStatus.ts';

const shell = (line: string): string => `image: busybox:1.36, command: [sh, -c, '${line}']`;
const NGINX = 'image: nginx:1.27';

/** A container, and further fields of its Pod. */
const PODS: readonly (readonly [string, string?])[] = [
  [NGINX],
  ['image: example/own:1, ports: [{ containerPort: 3000 }]'],
  ['image: python:3.12-slim, command: [python, /app/app.py]'],
  ['image: node:22-alpine, command: [node, -e, "listen(3000)"]'],
  ['image: nginx:no-such-tag'],
  ['image: postgres:16'],
  [shell('exit 0')],
  [shell('sleep 5; exit 3')],
  [shell('kill -9 $$$$')],
  [`${NGINX}, readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 20 }`],
  [`${NGINX}, readinessProbe: { httpGet: { port: 81 } }`],
  [`${NGINX}, livenessProbe: { exec: { command: ['false'] }, periodSeconds: 2 }`],
  [`${NGINX}, resources: { requests: { cpu: 64 } }`],
  [`${NGINX}, envFrom: [{ secretRef: { name: none } }]`],
  [NGINX, `initContainers: [{ name: wait, ${shell('sleep 15')} }],`],
  [NGINX, 'schedulingGates: [{ name: later }],'],
  [NGINX, 'readinessGates: [{ conditionType: later }],'],
];

const KINDS = [
  'v1 Pod',
  'batch/v1 Job',
  ...['Deployment', 'StatefulSet', 'DaemonSet'].map((k) => `apps/v1 ${k}`),
];

function workload(
  kind: string,
  [container, more = '']: (typeof PODS)[number],
  name: string,
): string {
  const ends = kind.endsWith('Job') ? 'restartPolicy: Never,' : '';
  const pod = `{ ${ends} ${more} containers: [{ name: c, ${container} }] }`;
  const selector = ends ? '' : `selector: { matchLabels: { app: ${name} } },`;
  const spec = `{ ${selector} template: { metadata: { labels: { app: ${name} } }, spec: ${pod} } }`;
  return plus({ [`${kind} ${name}`]: `spec: ${kind.endsWith('Pod') ? pod : spec}` }, '');
}

const FAULTS: readonly ((lab: DiagnosisLab) => unknown)[] = [
  () => undefined,
  (lab) => lab.type('kubectl delete pods --all --wait=false'),
  (lab) => lab.type('kubectl set image deploy,sts,ds --all c=nginx:1.28'),
  (lab) =>
    lab.driver.command({ do: 'fault', fault: { kind: 'stop', target: 'worker-1', how: 'power' } }),
  (lab) =>
    lab.driver.command({
      do: 'fault',
      fault: { kind: 'pressure', target: 'worker-2', resource: 'memory', available: '10Mi' },
    }),
];

/** Returns whether the view shows "No problems", and the Pods that are neither ready, done nor deleted. */
function look(lab: DiagnosisLab) {
  const index = ClusterIndex.of(sourceOf(lab.driver.run.cluster));
  const verdict = podVerdict(applicationOf(index, []));
  const unwell = (index.objects.list('pods', 'default') as readonly Pod[]).filter(
    (pod) => !isReady(pod) && pod.status?.phase !== 'Succeeded' && !pod.metadata?.deletionTimestamp,
  );
  return { isShown: verdict.state === 'none' && lab.findings().length === 0, unwell };
}

it('never shows "No problems" beside a Pod that fails or starts', async () => {
  let shown = 0;
  const parts = fc.tuple(
    fc.constantFrom(...KINDS),
    fc.oneof(fc.constant(PODS[0]!), fc.constantFrom(...PODS)),
  );
  const property = fc.asyncProperty(
    fc.array(parts, { minLength: 1, maxLength: 3 }),
    fc.constantFrom(...FAULTS),
    async (all, fault) => {
      const lab = new DiagnosisLab();
      await lab.apply(all.map(([kind, pod], i) => workload(kind, pod, `app-${i}`)).join('---\n'));
      for (let step = 0; step < 80; step++) {
        if (step === 40) await fault(lab);
        await lab.driver.sleep(step < 50 ? 0.4e6 : 2e6);
        const { isShown, unwell } = look(lab);
        if (isShown) expect(unwell.map((pod) => pod.metadata?.name)).toEqual([]);
        shown += Number(isShown);
      }
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 24, endOnFailure: true });
  expect(shown).toBeGreaterThan(100);
});

it.each([
  [0, ['starting', 'none']],
  [4, ['starting', 'failing']],
  [16, ['starting', 'unready']],
])('says what the Pod %i does', async (pod, states) => {
  const lab = new DiagnosisLab();
  await lab.apply(workload('v1 Pod', PODS[pod]!, 'app'));
  const seen = new Set<string>();
  for (let step = 0; step < 30; step++) {
    seen.add(
      podVerdict(applicationOf(ClusterIndex.of(sourceOf(lab.driver.run.cluster)), [])).state,
    );
    await lab.driver.sleep(0.5e6);
  }
  expect([...seen].slice(-2)).toEqual(states);
});
