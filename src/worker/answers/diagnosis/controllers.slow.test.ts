import { describe, expect, it, onTestFinished } from 'vitest';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { DEFINE_GREETING, INSTALL_GREETER } from '../../../tooling/testing/greeterExample.ts';
import { plainProblem } from './wording.ts';

/** Makes the example write another status each time. */
const COUNTING = `sed -i 's/{ready:-0}/((++n))/' controller.sh`;
/** Replaces its watches with a pause. */
const POLLING = `sed -i '$d' controller.sh; echo 'while true; do reconcile hello; sleep 1; done' >> controller.sh`;
const WITHOUT_STATUS = `sed -i '/greetings.status/d; s/verbs: .get, list, watch\\]/verbs: [get, list, watch, patch]/' operator.yaml`;

const PLACES = [
  ['a Pod', INSTALL_GREETER, 'the controller greeter', 'kubectl delete deployment greeter'],
  ['the terminal', 'bash controller.sh > /dev/null &', 'a script in the terminal', 'kill %1'],
] as const;

/** Runs the example after an edit, with the Greeting `hello`. */
async function greeting(edit: string, start: string): Promise<DiagnosisLab> {
  const lab = new DiagnosisLab();
  onTestFinished(() => lab.close());
  await lab.type(`${DEFINE_GREETING}; ${edit}\n${start}\nkubectl apply -f greeting.yaml`);
  return lab;
}

/** Lets time pass in the shell, whose jobs run only then. */
async function wait(lab: DiagnosisLab, seconds: number): Promise<void> {
  for (let i = 0; i < seconds; i++) {
    await lab.type('sleep 1');
    lab.seen.push(lab.findings());
  }
}

/** Returns the ids of the problems whenever they have changed. */
const history = ({ seen }: DiagnosisLab): readonly string[] =>
  seen.map((all) => all.map(({ id }) => id).join()).filter((ids, i, all) => ids !== all[i - 1]);

describe.each(PLACES)('[WA8] a controller in %s', (place, start, who, stop) => {
  it('is no problem while it works, however much it has to do', async () => {
    const lab = await greeting('true', start);
    await wait(lab, 10);
    await lab.type(`kubectl patch greeting hello --type=merge -p '{"spec":{"replicas":40}}'`);
    await wait(lab, 40);
    expect(await lab.type('kubectl get greeting hello -o jsonpath={.status.ready}')).toBe('40');
    expect(history(lab)).toEqual(['']);
  });

  it('is no problem if it polls, even if it always writes and someone watches', async () => {
    const lab = await greeting(`${COUNTING}; ${POLLING}`, start);
    await lab.type('kubectl get greetings --watch > /dev/null &');
    await wait(lab, 36);
    const writes = await lab.type('kubectl get greeting hello -o jsonpath={.status.ready}');
    expect(Number(writes)).toBeGreaterThan(23);
    expect(history(lab)).toEqual(['']);
  });

  it('is named while it loops on its own writes', async () => {
    const lab = await greeting(COUNTING, start);
    await wait(lab, 14);
    expect(lab.findings().map(plainProblem)).toEqual([
      {
        id: 'controller-loops',
        object: 'Greeting/default/hello',
        sentence: expect.stringContaining(
          `An endless loop: ${who} reacts to its own writes. It changes status.ready of Greeting hello`,
        ),
      },
    ]);
    await lab.type(stop);
    await wait(lab, 3);
    expect(history(lab)).toEqual(['', 'controller-loops', '']);
  });

  it('is named while it undoes the work of an autoscaler', async () => {
    const requests = `sed -i 's/name: "echo",/& resources: { requests: { cpu: "10m" } },/' deployment.jq`;
    const lab = await greeting(`minikube addons enable metrics-server; ${requests}`, start);
    await wait(lab, 10);
    await lab.type('kubectl autoscale deployment hello --min=3 --max=5');
    await wait(lab, 70);
    const [problem] = lab.findings();
    expect(plainProblem(problem!).sentence).toContain(
      `The HPA and ${place === 'a Pod' ? who : 'your commands'} both set the replicas of hello. Whenever the HPA scales it to 3, it is set back to 2.`,
    );
    const events = await lab.type(problem!.symptom!);
    expect(events).toMatch(/Scaled up replica set \S+ from 2 to 3/);
    expect(events).toMatch(/Scaled down replica set \S+ from 3 to 2/);
    await lab.type('kubectl delete hpa hello');
    await wait(lab, 1);
    expect(history(lab)).toEqual(['', 'hpa-overridden', '']);
  });
});

it('names a Role that omits the status subresource, until it has it', async () => {
  const lab = await greeting(WITHOUT_STATUS, INSTALL_GREETER);
  await wait(lab, 90);
  expect(await lab.type('kubectl logs deployment/greeter')).toContain(
    'cannot get resource "greetings/status"',
  );
  expect(lab.findings().map(plainProblem)).toEqual([
    {
      id: 'access-denied',
      object: 'Role/default/greeter',
      sentence:
        'The ServiceAccount greeter cannot get greetings/status in default. The Role greeter lacks greetings/status in its resources.',
    },
  ]);
  await lab.type(`sed -i 's/\\[greetings\\]/[greetings, greetings\\/status]/' operator.yaml`);
  await lab.type('kubectl apply -f operator.yaml');
  await wait(lab, 1);
  expect(history(lab)).toEqual(['', 'access-denied', '']);
});

it('names the finalizer that keeps a Namespace without its operator, and its button removes that', async () => {
  const lab = new DiagnosisLab();
  await lab.type(`${DEFINE_GREETING}
kubectl create namespace shop
sed 's|name: hello|&\\n  finalizers: [example.com/goodbye]|' greeting.yaml | kubectl apply -n shop -f -
kubectl delete namespace shop --wait=false`);
  await lab.run(25);
  const [problem, ...others] = lab.findings();
  expect([plainProblem(problem!), others]).toEqual([
    {
      id: 'finalizer-holds',
      object: 'Greeting/shop/hello',
      sentence:
        'The Namespace shop is stuck terminating. No controller removes the finalizer example.com/goodbye from its Greeting hello. This happens when the operator is deleted before its objects.',
    },
    [],
  ]);
  expect(await lab.type(problem!.symptom!)).toContain(
    'Some content in the namespace has finalizers remaining: example.com/goodbye',
  );
  await lab.type((problem!.remedy as { line: string }).line);
  await lab.run(60, 10);
  expect(await lab.type('kubectl get namespace shop')).toContain('NotFound');
});
