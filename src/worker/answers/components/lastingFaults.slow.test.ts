import { describe, expect, it } from 'vitest';
import type { AgnhostHook } from '../../../tooling/testing/agnhostWebhook.ts';
import { INSTALL_WEBHOOK, registerWebhooks } from '../../../tooling/testing/agnhostWebhook.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { plus } from '../../../tooling/testing/smallApp.ts';
import { plainProblem } from '../diagnosis/wording.ts';

const WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const CONFIGURATION = 'ValidatingWebhookConfiguration/guard';

/** Returns each problem as `id object field: sentence`. */
function lines(lab: DiagnosisLab): readonly string[] {
  return lab.findings().map((finding) => {
    const { id, object, sentence } = plainProblem(finding);
    expect(finding.says.ko).toMatch(/^\*\*[^*[]*[가-힣][^*[]*\*\*[^[]*$/);
    return `${id} ${object} ${finding.field.join('.')}: ${sentence}`;
  });
}

const register = (hook: AgnhostHook): string => registerWebhooks('Validating', 'guard', hook);

function denying(operation: string, resource: string): string {
  const rule = `{ apiGroups: ['*'], apiVersions: ['*'], operations: [${operation}], resources: [${resource}] }`;
  return plus(
    {
      'admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy freeze': `spec: { matchConstraints: { resourceRules: [${rule}] }, validations: [{ expression: 'false', message: frozen }] }`,
      'admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding freeze':
        'spec: { policyName: freeze, validationActions: [Deny] }',
    },
    '',
  );
}

describe('a control plane without a leader', () => {
  it('is blamed on a webhook that may fail but does not answer, until its timeout is short', async () => {
    const lab = new DiagnosisLab();
    const hook = { path: '/always-allow-delay-5s', resources: ['leases'], failurePolicy: 'Ignore' };
    await lab.type(INSTALL_WEBHOOK);
    await lab.apply(
      plus({ 'networking.k8s.io/v1 NetworkPolicy closed hooks': 'spec: { podSelector: {} }' }, ''),
    );
    await lab.type(`${register(hook)}\nsleep 60`);
    expect(lines(lab)).toEqual([
      `no-leader ${CONFIGURATION} webhooks.0.timeoutSeconds: kube-controller-manager and kube-scheduler have no leader, so no Pod is created or scheduled. Each write of a Lease waits 10 seconds for the webhook guard-0.example.com, which does not answer. The request ends before failurePolicy applies, so lower timeoutSeconds or exempt the Namespace kube-system.`,
    ]);
    await lab.run(45, 3);
    expect(new Set(lab.seen.map((all) => all.map(({ id }) => id).join()))).toEqual(
      new Set(['no-leader']),
    );
    await lab.type(`${register({ ...hook, timeoutSeconds: 3 })}\n${WEB}; sleep 60`);
    expect(lines(lab)).toEqual([]);
    expect(await lab.type('kubectl get deployment web')).toContain('2/2');
  });

  it('is blamed on a webhook that denies everything', async () => {
    const lab = new DiagnosisLab();
    await lab.type(
      `${INSTALL_WEBHOOK}\n${register({ path: '/always-deny', resources: ['*/*'] })}\nsleep 30`,
    );
    const expected = [
      expect.stringMatching(
        /^no-leader \S+guard .* rejects each write of a Lease: this webhook denies/,
      ),
    ];
    expect(lines(lab)).toEqual(expected);
    await lab.type('sleep 90');
    expect(lines(lab)).toEqual(expected);
    await lab.type('kubectl delete validatingwebhookconfiguration guard');
    expect(lines(lab)).toEqual([]);
  });

  it('is blamed on a Lease that another holder has for an hour', async () => {
    const lab = new DiagnosisLab();
    await lab.type(
      `kubectl patch lease kube-scheduler -n kube-system -p '{"spec":{"holderIdentity":"me","leaseDurationSeconds":3600}}'; sleep 40`,
    );
    expect(lines(lab)).toEqual([
      'no-leader Lease/kube-system/kube-scheduler spec.holderIdentity: kube-scheduler has no leader, so new Pods stay Pending. The Lease belongs to me, and lasts 3600 seconds from each renewal.',
    ]);
    await lab.type('kubectl delete lease kube-scheduler -n kube-system; sleep 20');
    expect(lines(lab)).toEqual([]);
  });
});

it('names the policy or the quota that refuses a controller, until that changes', async () => {
  const lab = new DiagnosisLab();
  await lab.type(`${WEB}; sleep 10`);
  const cases = [
    [
      'DELETE',
      'pods',
      'scale deployment web --replicas=1',
      'kube-controller-manager delete pods for the Deployment web',
    ],
    [
      'CREATE',
      'endpointslices',
      'expose deployment web --port=80',
      'kube-controller-manager create endpointslices for the Service web',
    ],
    [
      'UPDATE',
      'pods/status',
      'run lone --image=nginx:1.27',
      'kubelet update pods/status for the Pod lone',
    ],
  ] as const;
  for (const [operation, resource, command, what] of cases) {
    await lab.apply(denying(operation, resource));
    await lab.type(`sleep 2; kubectl ${command}; sleep 12`);
    expect(lines(lab)).toEqual([
      `write-refused ValidatingAdmissionPolicy/freeze spec.matchConstraints: The ValidatingAdmissionPolicy freeze does not let ${what}: frozen.`,
    ]);
    await lab.type('kubectl delete validatingadmissionpolicybinding freeze');
    expect(lines(lab)).toEqual([]);
    await lab.type('sleep 30');
  }
  await lab.type(
    'kubectl create quota few --hard=count/replicasets.apps=1; sleep 2; kubectl rollout restart deployment web; sleep 300',
  );
  expect(lines(lab)).toEqual([
    expect.stringMatching(
      /^write-refused ResourceQuota\/default\/few spec.hard: .* create replicasets for the Deployment web: requested/,
    ),
  ]);
});

describe('requests that keep failing without another problem', () => {
  const addressOf = (lab: DiagnosisLab): Promise<string> =>
    lab.type("kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}'");

  it('are reported for the users, at the field if there is one, and only while they last', async () => {
    const lab = new DiagnosisLab();
    await lab.type(`${WEB}; kubectl expose deployment web --port=80 --type=LoadBalancer; sleep 15`);
    const send = async (path: string) =>
      lab.driver.command({
        do: 'load',
        command: ['curl', `http://${await addressOf(lab)}${path}`],
        perSecond: 5,
      });
    const allow = (range: string) =>
      lab.type(`kubectl patch service web -p '{"spec":{"loadBalancerSourceRanges":["${range}"]}}'`);
    await send('/');
    await lab.type('kubectl rollout restart deployment web');
    await lab.run(20, 1);
    await allow('198.18.0.0/24');
    await lab.run(10, 1);
    expect(lab.seen.flat()).toEqual([]);
    await lab.run(15, 1);
    expect(lines(lab)).toEqual([
      'requests-keep-failing Service/default/web spec.loadBalancerSourceRanges: The users’ requests keep failing. The client’s address is not in the Service’s loadBalancerSourceRanges.',
    ]);
    await allow('0.0.0.0/0');
    await lab.run(12, 1);
    expect(lines(lab)).toEqual([]);
    await send('/cart');
    await lab.run(18, 1);
    expect(lines(lab)).toEqual([
      expect.stringMatching(/nginx returns 404 for \/cart.* reached the Pod web-/),
    ]);
    await lab.type(
      `kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'; kubectl scale deployment web --replicas=0; sleep 40`,
    );
    expect(lines(lab)).toEqual([expect.stringMatching(/spec.replicas: .* has 0 replicas/)]);
  });

  it('are reported for a configured call, and not for a test Pod', async () => {
    const lab = new DiagnosisLab();
    const loop = "-- sh -c 'while sleep 2; do wget -T 2 -qO- http://legacy; done'";
    await lab.type(
      'kubectl create service clusterip legacy --tcp=80; kubectl patch service legacy --type=json -p \'[{"op":"remove","path":"/spec/selector"}]\'',
    );
    await lab.type(`kubectl run probe --image=busybox:1.36 ${loop}; sleep 30`);
    expect(lines(lab)).toEqual([]);
    await lab.type(`kubectl create deployment poller --image=busybox:1.36 ${loop}; sleep 30`);
    expect(lines(lab)).toEqual([
      'requests-keep-failing Service/default/legacy spec.selector: The calls from poller to legacy keep failing. The Service has no ready endpoint, so the connection fails at once.',
    ]);
  });
});
