import { describe, expect, it } from 'vitest';
import { originOf } from '../../../course/scenarios/originOf.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import type { ClusterCommand, RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { EarlierRelease } from '../../../protocol/earlierWork.ts';
import { bootedRun } from '../../../tooling/testing/booted.ts';
import { createIngress, NGINX_URL } from '../../../tooling/testing/ingressAtOnce.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { RUN_QUESTIONS } from '../../runQuestions.ts';
import { lastChange } from '../lastChange.ts';
import { restoredRun } from '../restoredRun.ts';
import { Run } from '../Run.ts';
import { convertRecording } from './convertRecording.ts';
import { convertRun } from './convertRun.ts';

const DEAD_WEBHOOK = `kubectl create -f - <<END
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: policy},
 webhooks: [{name: gone.example.com, sideEffects: None, admissionReviewVersions: [v1],
   clientConfig: {service: {namespace: default, name: gone}},
   rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps, pods]}]}]}
END`;
const POLICIES = 'kubectl get validatingwebhookconfigurations -o jsonpath={..failurePolicy}';

/** Replays a lab's commands as those of an earlier release, in place of its run. */
function replay(lab: TerminalLab, release: EarlierRelease, given?: readonly RecordedCommand[]) {
  const input = RUN_QUESTIONS.input(lab.driver.run);
  const recording = { ...input, commands: given ?? input.commands };
  const { commands, until, changed } = convertRecording(recording, release);
  const run = bootedRun(input.config);
  run.repeat(commands, until, true);
  run.goTo({ ...until, commands: Infinity }, () => false);
  run.finishRepeat();
  lab.driver.replace(run);
  return changed;
}

describe('a recording of 1.4', () => {
  it('keeps an early Ingress, and still refuses a duplicate once the controller answers', async () => {
    const lab = new TerminalLab();
    await lab.run(`kubectl apply -f ${NGINX_URL}`);
    expect(await lab.run(createIngress('early'))).toContain('failed calling webhook');
    await lab.run(`sleep 60; ${createIngress('twice', 'early')} --dry-run=client -o yaml > i.yaml`);
    await lab.run('kubectl create -f i.yaml; sleep 1');
    const changedAt = lastChange(lab.driver.run);
    expect(replay(lab, '1.4')).toEqual({
      containers: false,
      webhooks: ['ingress-nginx-admission'],
    });
    expect(lastChange(lab.driver.run)).toBe(changedAt);
    expect(await lab.run('kubectl get ingress -o name')).toBe('ingress.networking.k8s.io/early\n');
    expect(await lab.run(POLICIES)).toBe('Fail');
  });

  it('keeps what was created behind a webhook that never answers, which then refuses', async () => {
    const lab = new TerminalLab();
    await lab.run(DEAD_WEBHOOK);
    await lab.run('kubectl create cm kept; kubectl create deploy web --image=nginx; sleep 20');
    expect(replay(lab, '1.4')).toEqual({ containers: false, webhooks: ['policy'] });
    expect(await lab.run('kubectl get cm/kept deploy/web')).toMatch(/kept[^]*web +1\/1/);
    expect(await lab.run('kubectl create cm late')).toContain('service "gone" not found');
  });

  it('leaves the policy that its user has chosen', async () => {
    const lab = new TerminalLab();
    await lab.run(DEAD_WEBHOOK);
    const patch = '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]';
    await lab.run(`kubectl patch validatingwebhookconfiguration policy --type=json -p '${patch}'`);
    await lab.run('sleep 1');
    replay(lab, '1.4');
    expect(await lab.run(POLICIES)).toBe('Ignore');
  });

  it('needs no notice without webhooks', async () => {
    const lab = new TerminalLab();
    await lab.run('kubectl create configmap plain');
    expect(replay(lab, '1.4')).toBeUndefined();
  });

  it.each([
    ['at its end', false, 'configmap/first\nconfigmap/second\n'],
    ['after an Undo', true, 'configmap/first\n'],
  ])('keeps the commands after the stored state of saved work %s', async (_, isUndone, names) => {
    const lab = new TerminalLab();
    await lab.run(DEAD_WEBHOOK);
    const { run } = lab.driver;
    const stored = run.record(() => false).branches[0]!.keyframes;
    await lab.run('kubectl create cm first; sleep 1');
    const undone = run.moment();
    await lab.run('kubectl create cm second; sleep 1');
    const record = run.record(() => false);
    const branches = [{ ...record.branches[0]!, keyframes: stored }];
    const converted = convertRun({ ...record, branches, ...(isUndone && { moment: undone }) }, 6);
    expect(converted.changed?.webhooks).toEqual(['policy']);
    const present = Run.from(converted.run);
    present.goTo(converted.run.moment, () => false);
    expect(present.inPast).toBe(isUndone);
    lab.driver.replace(present);
    expect(await lab.run('kubectl get cm -o name | grep -v root-ca')).toBe(names);
  });
});

describe('a recording of 1.1', () => {
  it('waits for a deleted Pod before it creates the Pod again', async () => {
    const lab = new TerminalLab();
    const run = "kubectl run app --image=python:3.12 -- python -c 'import time; time.sleep(999)'";
    await lab.run(`${run}; sleep 40; kubectl delete pod app --wait=false; sleep 2`);
    expect(await lab.run(run)).toContain('object is being deleted');
    await lab.run('sleep 10; kubectl label pod app is=second');
    expect(replay(lab, '1.1')).toEqual({ containers: true, webhooks: [] });
    expect(await lab.run('sleep 30; kubectl get pods -l is=second')).toMatch(/app +1\/1 +Running/);
  });

  it("writes kubeadm's manifest in place of a reduced one, with its data directory", async () => {
    const lab = new TerminalLab();
    const whole = await lab.run('ssh cp-1 cat /etc/kubernetes/manifests/etcd.yaml');
    const moved = whole.replaceAll('/var/lib/etcd', '/var/lib/restored');
    const text = moved
      .replace(/^.*--.*-file.*\n/gm, '')
      .replace(/( +)- containerPort: \d+/, '$&\n$1  hostPort: 2381');
    const file = { kind: 'file', text, mode: 0o600, uid: 0, gid: 0, modifiedAt: 0 } as const;
    const command: ClusterCommand = { do: 'writeFile', machine: 'cp-1', path: '/tmp/e.yaml', file };
    const stamp = lab.driver.run.stamp();
    replay(lab, '1.1', [{ command, ...stamp, at: stamp.at - SECOND / 1000 }]);
    expect(await lab.run('ssh cp-1 cat /tmp/e.yaml')).toBe(moved);
  });
});

it('calls the webhook of ingress-nginx in a cluster that 1.1.0 has saved, and says so', async () => {
  const { run, changed } = restoredRun(releasedSample('1.1.0-shop.snapshot.gz'));
  expect(changed).toEqual({ containers: true, webhooks: ['ingress-nginx-admission'] });
  const lab = new TerminalLab();
  lab.driver.replace(run);
  expect(await lab.run(createIngress('a'))).toBe('ingress.networking.k8s.io/a created\n');
  expect(await lab.run(createIngress('b', 'a'))).toContain('already defined in ingress default/a');
  await lab.run('kubectl delete service -n ingress-nginx --all');
  expect(await lab.run(createIngress('c'))).toContain('controller-admission" not found');
  expect(restoredRun(RUN_QUESTIONS.snapshot(lab.driver.run)).changed).toBeUndefined();
});

it('stores the version of Kubernetes, and gives work without one the version that it had', () => {
  const versionIn = (bytes: Uint8Array) => restoredRun(bytes).run.cluster.config.version;
  const config = { ...scenarioConfig('small', 1), version: 'v1.36.1' };
  const run = new Run(config);
  expect(versionIn(RUN_QUESTIONS.snapshot(run))).toBe('v1.36.1');
  expect(originOf(run.cluster.config).scenario).toBe('small');
  expect(versionIn(releasedSample('1.5.0.snapshot.gz'))).toBe('v1.36.3');
});
