import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Step } from '../../../course/lessons/Lesson.ts';
import { runSteps } from '../../../course/lessons/steps.ts';
import { openCluster } from '../../library/openCluster.ts';
import {
  createIngress,
  INGRESS_DOCUMENT,
  NGINX_URL,
} from '../../../tooling/testing/ingressAtOnce.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import TEMPLATE from '../../../course/scenarios/templates/ingress.yaml?raw';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { applyText } from '../apply/applyText.ts';
import { builtInManifest } from '../resources/builtInManifest.ts';

const CREATE = createIngress();
const REFUSED = /failed calling webhook "validate\.nginx.*: failed to call webhook: Post/;

const WITH_INGRESS = builtInManifest(NGINX_URL) + INGRESS_DOCUMENT;

/** Its webhook matches every object that follows, also its own Service. */
const WEBHOOK_FIRST = `
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: operator},
 webhooks: [{name: operator.example.com, sideEffects: None, admissionReviewVersions: [v1],
   clientConfig: {service: {namespace: default, name: operator}},
   rules: [{apiGroups: ['*'], apiVersions: ['*'], operations: [CREATE], resources: ['*']}]}]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
---
{apiVersion: v1, kind: Service, metadata: {name: operator}, spec: {selector: {app: operator}, ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: operator, labels: {app: operator}},
 spec: {containers: [{name: operator, image: example/operator}]}}`;

const WEB_POD = `
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}`;

describe('a shell', () => {
  it('is refused until the controller is ready, which then checks each Ingress', async () => {
    const lab = new TerminalLab();
    await lab.run(`kubectl apply -f ${NGINX_URL}`);
    expect(await lab.run(CREATE)).toMatch(/nginx.*: failed to call webhook: .*connection refused/);
    await lab.run('sleep 30');
    expect(await lab.run(`${CREATE}; ${createIngress('copy', 'web')}`)).toMatch(
      /web created\n.*denied the request: host "web.test" and path "\/" is already defined in ingress default\/web/,
    );
  });

  it('can create an Ingress as soon as minikube has enabled the add-on', async () => {
    const output = await new TerminalLab().run(`minikube addons enable ingress && ${CREATE}`);
    expect(output).toMatch(/Verifying.*\n.*enabled\ningress.networking.k8s.io\/web created\n/);
  });

  it("can also do that when the add-on takes over the template's controller", async () => {
    const lab = new TerminalLab();
    await applyText(TEMPLATE, lab.driver, { namespace: 'default' });
    const output = await lab.run(`sleep 30; minikube addons enable ingress && ${CREATE}`);
    expect(output).toContain('ingress.networking.k8s.io/web created');
  });

  it('is told when the add-on does not become ready', async () => {
    const output = await new TerminalLab(1, 0).run('minikube addons enable ingress');
    expect(output).toMatch(/is not ready after a minute.*\n.*is enabled\n$/);
  });

  it('applies a file in its order', async () => {
    const output = await new TerminalLab().run(`kubectl apply -f - <<'END'${WEBHOOK_FIRST}\nEND`);
    expect(output).toContain('service "operator" not found');
  });
});

describe('applying for the user', () => {
  it("waits for ingress-nginx's webhook", async () => {
    const { results } = await openCluster().cluster.apply(WITH_INGRESS);
    expect(results.filter(({ verb }) => verb !== 'created')).toEqual([]);
    expect(results.at(-1)).toMatchObject({ key: 'Ingress/default/web', warnings: [] });
  });

  it('registers a webhook after its server, and warns that it is not called', async () => {
    const { results } = await openCluster().cluster.apply(WEBHOOK_FIRST);
    expect(results.map(({ verb }) => verb)).toEqual(Array.from({ length: 4 }, () => 'created'));
    expect(results[0]!.warnings).toEqual([
      'not modelled: admission webhook operator.example.com is not called',
    ]);
  });

  it("registers it after the file's other workloads, even if its own cannot start", async () => {
    const text = `${WEBHOOK_FIRST.replace('example/operator', 'example/no-such')}\n---${WEB_POD}`;
    const { results } = await openCluster().cluster.apply(text);
    expect(results.map(({ verb }) => verb)).toEqual(Array.from({ length: 5 }, () => 'created'));
  });

  it('keeps the order if the server cannot be in the file', async () => {
    const configuration = WEBHOOK_FIRST.split('---')[0]!.replace('default', 'operators');
    const { results } = await openCluster().cluster.apply(`${configuration}---${WEB_POD}`);
    expect(results[1]!.message).toContain('service "operator" not found');
  });

  it.each([
    [
      'waits a minute in all for a controller without a node',
      'sleep 3',
      /connect: connection refused/,
      60,
    ],
    [
      'does not wait for a missing Service',
      'kubectl delete service -n ingress-nginx --all',
      /service "ingress-nginx-controller-admission" not found/,
      0,
    ],
  ])('%s', async (_, line, error, seconds) => {
    const lab = new TerminalLab(1, 0);
    await lab.run(`kubectl apply -f ${NGINX_URL}; ${line}`);
    const text = INGRESS_DOCUMENT + INGRESS_DOCUMENT.replace('web', 'other');
    const from = lab.driver.now();
    const results = await applyText(text, lab.driver, { namespace: 'default' });
    expect(results.map(({ message }) => error.test(message))).toEqual([true, true]);
    expect(Math.floor((lab.driver.now() - from) / (10 * SECOND)) * 10).toBe(seconds);
  });
});

describe('a step of a lesson, a lecture or an experiment', () => {
  async function take(...steps: readonly object[]) {
    const world = new LessonWorld();
    await world.order({ ask: 'start', config: scenarioConfig('default', 1), paused: true });
    return runSteps(steps as readonly Step[], {
      order: world.order,
      transport: world.transport,
      manifest: async () => WITH_INGRESS,
      vars: {},
      signal: new AbortController().signal,
    });
  }
  const install = { run: `kubectl apply -f ${NGINX_URL}` };

  it.each<[string, ...object[]]>([
    ['a file', { apply: 'all' }],
    ['commands', install, { run: CREATE }],
    [
      'a chart',
      {
        run: `helm install in ingress-nginx --repo https://kubernetes.github.io/ingress-nginx && ${CREATE}`,
      },
    ],
    ['a webhook before its Service', { run: `kubectl apply -f - <<'END'${WEBHOOK_FIRST}\nEND` }],
  ])('succeeds with %s', async (_, ...steps) => {
    expect(await take(...steps)).toMatchObject({ ok: true });
  });

  it('shows the error if it may fail', async () => {
    expect((await take(install, { run: CREATE, mayFail: true })).output).toMatch(REFUSED);
  });
});
