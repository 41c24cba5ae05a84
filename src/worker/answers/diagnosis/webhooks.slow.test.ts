import { expect, it } from 'vitest';
import { recognizeError } from '../../../help/errors/catalog.ts';
import type { AgnhostHook } from '../../../tooling/testing/agnhostWebhook.ts';
import { INSTALL_WEBHOOK, registerWebhooks } from '../../../tooling/testing/agnhostWebhook.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { plainProblem } from './wording.ts';

const CONFIGURATION = 'MutatingWebhookConfiguration/label';
const CANNOT =
  'The API server cannot call the webhook label-0.example.com, so it rejects the matching requests.';
const NEW_PODS = [
  { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] },
];

const register = (fields: Partial<AgnhostHook> = {}): string =>
  `${registerWebhooks('Mutating', 'label', { path: '/add-label', resources: [], rules: NEW_PODS, ...fields })}\nsleep 1`;

async function installed(fields: Partial<AgnhostHook> = {}): Promise<DiagnosisLab> {
  const lab = new DiagnosisLab();
  await lab.type(`${INSTALL_WEBHOOK}\nsleep 2\n${register(fields)}`);
  return lab;
}

/** Creates a Pod, and returns the error, which the catalog must explain as a webhook's. */
async function refusal(lab: DiagnosisLab): Promise<string> {
  const output = await lab.type('kubectl run try --image=nginx:1.27');
  expect(recognizeError(output)?.id, output).toBe('webhook');
  await lab.run(5);
  return output;
}

/** Runs the command that must be the symptom of the only problem. */
function shown(lab: DiagnosisLab, command: string): Promise<string> {
  expect(lab.findings().map(({ symptom }) => symptom)).toEqual([command]);
  return lab.type(command);
}

it('finds nothing while a webhook works, is restarted, or may fail', async () => {
  const lab = await installed();
  await lab.type('kubectl create deployment web --image=nginx:1.27');
  await lab.type('kubectl rollout restart deployment hook -n hooks');
  await lab.run(20);
  await lab.type(`${register({ failurePolicy: 'Ignore' })}\nkubectl delete namespace hooks`);
  await lab.type('kubectl scale deployment web --replicas=2');
  await lab.run(10);
  expect(lab.seen.flat().map(plainProblem)).toEqual([]);
});

it('names a configuration that has outlived its Service, and not the Pods that it refuses', async () => {
  const lab = await installed();
  await lab.type(
    'kubectl delete namespace hooks; kubectl create deployment web --image=nginx:1.27',
  );
  expect(await refusal(lab)).toContain('service "hook" not found');
  expect(lab.findings().map(plainProblem)).toEqual([
    {
      id: 'webhook-fails',
      object: CONFIGURATION,
      sentence: `${CANNOT} The MutatingWebhookConfiguration label refers to the Service hooks/hook, which does not exist.`,
    },
  ]);
  expect(await shown(lab, 'kubectl get service hook -n hooks')).toContain('NotFound');
  await lab.type('kubectl delete mutatingwebhookconfiguration label');
  expect(lab.ids()).toEqual([]);
});

it.each([
  [
    'a deleted Deployment',
    'kubectl delete deployment hook -n hooks',
    'selects no Pods',
    'selector-matches-nothing',
    'type',
  ],
  [
    'a mistyped selector',
    'kubectl set selector service hook -n hooks app=hok',
    'selects no Pods',
    'selector-matches-nothing',
    'inspect',
  ],
  [
    'a mistyped image',
    `kubectl set image deployment/hook -n hooks hook=registry.k8s.io/e2e-test-images/agnhots:2.63.0
kubectl delete replicasets -n hooks --all`,
    'has no ready Pods',
    'image-not-found',
    'inspect',
  ],
])('names the webhook beside the cause after %s', async (_, line, words, cause, remedy) => {
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': 'default' } };
  const lab = await installed({ namespaceSelector });
  await lab.type(`${line}\nsleep 5; kubectl create deployment web --image=nginx:1.27`);
  expect(await refusal(lab)).toContain('connect: connection refused');
  expect(lab.ids().toSorted()).toEqual([cause, 'webhook-fails']);
  const problem = lab.findings().find(({ id }) => id === 'webhook-fails')!;
  expect(plainProblem(problem).sentence).toBe(`${CANNOT} Its Service hooks/hook ${words}.`);
  expect(problem.remedy.do).toBe(remedy);
  expect(await lab.type(problem.symptom!)).toMatch(/^hook|^Name: +hook/m);
});

it('explains a patch from a validating webhook, until that is moved', async () => {
  const lab = new DiagnosisLab();
  const hook = { path: '/add-label', resources: [], rules: NEW_PODS };
  await lab.type(`${INSTALL_WEBHOOK}\nsleep 2\n${registerWebhooks('Validating', 'label', hook)}`);
  expect(await refusal(lab)).toContain('validating webhook may not return response.patch');
  await lab.run(60, 60);
  expect(lab.findings()).toMatchObject([
    { field: ['kind'], says: { en: expect.stringContaining('Move it to a MutatingWebhook') } },
  ]);
  await lab.type(`kubectl delete validatingwebhookconfiguration label\n${register()}`);
  expect(lab.ids()).toEqual([]);
});

it('names a webhook that must admit its own Pod, and its fix lets the Pod start', async () => {
  const lab = await installed();
  await lab.type('kubectl scale deployment hook -n hooks --replicas=0; sleep 5');
  expect(await refusal(lab)).toContain('connect: connection refused');
  expect(lab.findings().map(plainProblem)).toMatchObject([
    { sentence: `${CANNOT} The Deployment hook behind its Service has 0 replicas.` },
  ]);
  expect(await shown(lab, 'kubectl get deployment/hook -n hooks')).toContain('0/0');

  await lab.type('kubectl scale deployment hook -n hooks --replicas=1');
  await lab.run(10);
  expect(await lab.type('kubectl get pods -n hooks')).toContain('No resources found');
  const [problem, ...others] = lab.findings();
  expect(await lab.type(problem!.symptom!)).toContain('failed calling webhook');
  expect([plainProblem(problem!), others]).toEqual([
    {
      id: 'webhook-fails',
      object: CONFIGURATION,
      sentence:
        'The webhook label-0.example.com blocks its own Pod. The API server must call it to create a Pod of hook, but no such Pod is running to answer.',
    },
    [],
  ]);

  const matchExpressions = [
    { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['hooks'] },
  ];
  expect(problem!.remedy).toMatchObject({
    edits: [
      { path: ['webhooks', 0, 'namespaceSelector', 'matchExpressions'], value: matchExpressions },
    ],
    restart: 'Deployment/hooks/hook',
  });
  await lab.type(register({ namespaceSelector: { matchExpressions } }));
  expect(lab.ids()).toEqual([]);
  await lab.type('kubectl rollout restart deployment hook -n hooks; sleep 10');
  expect(await lab.type('kubectl run try --image=nginx:1.27')).toContain('created');
});

it.each([
  ['caBundle', { service: { namespace: 'hooks', name: 'hook', path: '/add-label' } }, 'x509'],
  ['service', { service: { namespace: 'hooks', name: 'hook', port: 80 } }, 'no service port 80'],
])(
  'points at the %s after a call has failed, until that changes',
  async (field, clientConfig, error) => {
    const lab = await installed({ clientConfig });
    await lab.run(5);
    expect(lab.ids()).toEqual([]);
    expect(await refusal(lab)).toContain(error);
    expect(lab.findings()).toMatchObject([
      {
        field: ['webhooks', 0, 'clientConfig', field],
        says: { en: expect.stringContaining(error), ko: expect.stringContaining(error) },
      },
    ]);
    await lab.type(register());
    expect(lab.ids()).toEqual([]);
  },
);

it.each([
  ["keeps a certificate's failure", 443, ['webhook-fails']],
  ['drops another failure', 80, []],
])('%s after a minute', async (_, port, ids) => {
  const clientConfig = { service: { namespace: 'hooks', name: 'hook', port } };
  const lab = await installed({
    clientConfig,
    rules: [{ ...NEW_PODS[0], resources: ['secrets'] }],
  });
  await lab.type('kubectl create secret generic try; sleep 55');
  const describe = 'kubectl describe mutatingwebhookconfiguration/label';
  expect(await shown(lab, describe)).toContain('label-0.example.com');
  await lab.run(10, 5);
  expect(lab.ids()).toEqual(ids);
});

it('names the refused Pods once the failure is old, while their controller waits', async () => {
  const lab = await installed({
    clientConfig: { service: { namespace: 'hooks', name: 'hook', port: 80 } },
  });
  await lab.type('kubectl create deployment web --image=nginx:1.27; sleep 10');
  const events = 'kubectl get events -A --field-selector reason=FailedCreate';
  expect(await shown(lab, events)).toContain('failed calling webhook');
  await lab.run(145, 145);
  expect(lab.ids()).toEqual(['pods-refused']);
});

it('names the refused Pods of two webhooks that block each other', async () => {
  const only = (name: string) => ({ matchLabels: { 'kubernetes.io/metadata.name': name } });
  const inOthers = (commands: string): string => commands.replaceAll(/\bhooks\b/g, 'others');
  const lab = await installed({ namespaceSelector: only('others') });
  await lab.type(inOthers(INSTALL_WEBHOOK));
  const service = { namespace: 'others', name: 'hook', path: '/add-label' };
  await lab.type(
    registerWebhooks('Validating', 'other', {
      path: '',
      resources: [],
      rules: NEW_PODS,
      clientConfig: { service },
      namespaceSelector: only('hooks'),
    }),
  );
  for (const replicas of [0, 1]) {
    const scale = `kubectl scale deployment hook -n hooks --replicas=${replicas}`;
    await lab.type(`${scale}; ${inOthers(scale)}; sleep 10`);
  }
  expect(
    lab
      .findings()
      .map(({ id, object }) => `${id} ${object}`)
      .toSorted(),
  ).toEqual(['pods-refused Deployment/hooks/hook', 'pods-refused Deployment/others/hook']);
});
