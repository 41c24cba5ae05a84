import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import type { Dice } from '../kustomize/Dice.ts';
import type { TimeStep } from './TimeExample.ts';
import { apply, described, manifest, script, webSpec } from './timeManifests.ts';

const IMAGE = 'shop/web:v1';
const FIRST_POD = 'kubectl get pods -l app=web -o name | head -1 | xargs -r kubectl';

function randomSpec(dice: Dice) {
  const probe = () => ({
    httpGet: { path: '/', port: 80 },
    periodSeconds: dice.one(1, 2, 5),
    failureThreshold: dice.one(1, 3),
  });
  const container = {
    ...dice.one({}, { image: IMAGE }, { image: IMAGE }, script('web', 'sleep 3; exit 1')),
    readinessProbe: dice.maybe(0.6, probe()),
    livenessProbe: dice.maybe(0.3, probe()),
    startupProbe: dice.maybe(0.15, probe()),
    lifecycle: dice.maybe(0.3, { preStop: { sleep: { seconds: 2 } } }),
    resources: dice.maybe(0.4, { limits: { cpu: '300m', memory: '100Mi' } }),
  };
  const initContainers = dice.some(0.2, [
    script('prepare', 'sleep 2'),
    { ...script('helper', 'sleep 9'), restartPolicy: 'Always' },
  ]);
  const pod = { initContainers, terminationGracePeriodSeconds: dice.one(3, 30) };
  return webSpec(dice.one(1, 2, 3), container, pod) as {
    readonly selector: object;
    readonly template: { readonly metadata: object; readonly spec: object };
  };
}

function workloadOf(kind: string, dice: Dice): object {
  const spec = randomSpec(dice);
  const { selector, template } = spec;
  if (kind === 'Pod')
    return manifest('v1', kind, 'web', {
      ...template,
      metadata: { ...template.metadata, name: 'web' },
    });
  if (kind !== 'Job')
    return manifest('apps/v1', kind, 'web', {
      spec: kind === 'DaemonSet' ? { selector, template } : spec,
    });
  const restartPolicy = dice.one('Never', 'OnFailure');
  return manifest('batch/v1', kind, 'web', {
    spec: { template: { ...template, spec: { ...template.spec, restartPolicy } } },
  });
}

function randomAction(kind: string, dice: Dice): readonly TimeStep[] {
  const target = dice.one('worker-2', 'worker-3');
  const fault = (what: Fault): TimeStep => ({ command: { do: 'fault', fault: what } });
  const outage = { wait: dice.chance(0.15) ? 55 : 4 };
  const lines = [
    `${FIRST_POD} delete --wait=false`,
    `${FIRST_POD} delete --force --grace-period=0`,
    `kubectl drain ${target} --ignore-daemonsets --force --timeout=5s || true`,
  ];
  if (kind !== 'Pod' && kind !== 'Job')
    lines.push(
      `kubectl rollout restart ${kind}/web`,
      `kubectl set image ${kind}/web web=nginx:1.28`,
    );
  if (kind === 'Deployment' || kind === 'StatefulSet')
    lines.push(`kubectl scale ${kind}/web --replicas=${dice.one(0, 1, 4)}`);
  return dice.one(
    [fault({ kind: 'stop', target, how: 'power' }), outage, fault({ kind: 'start', target })],
    [fault({ kind: 'partition', target }), outage, fault({ kind: 'heal', target })],
    ...lines.map((run) => [{ run }]),
  );
}

/** Returns a random workload named `web`, with the steps that create it and that act on it. */
export function randomWorkload(dice: Dice) {
  const kind = dice.one('Deployment', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'Pod');
  const description = dice.one('start=4s', 'stop=ignore', 'memory=50Mi grow=6Mi/s', 'cpu=80ms');
  return {
    subject: `${kind}/default/web`,
    setup: [described(IMAGE, description), apply(workloadOf(kind, dice)), { wait: dice.one(1, 6) }],
    steps: [1, 2].flatMap(() => [...randomAction(kind, dice), { wait: dice.one(1, 4, 10) }]),
  };
}
