import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { AgnhostHook } from '../../../tooling/testing/agnhostWebhook.ts';
import { INSTALL_WEBHOOK, registerWebhooks } from '../../../tooling/testing/agnhostWebhook.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { RequestReplay } from '../../../worker/answers/scenes/RequestReplay.ts';
import { QUESTIONS } from '../../../worker/questions.ts';
import { Run } from '../../../worker/run/Run.ts';
import { decodeSnapshot } from '../../../worker/run/snapshot.ts';
import type { ApiResponse } from '../../api/Request.ts';
import { SECOND } from '../../sim/time.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const CREATE = { method: 'POST', path: MAPS, body: { metadata: { name: 'a' } } } as const;
const SLOW = '/always-allow-delay-5s';

const lab = new TerminalLab(1, 1);
const { driver } = lab;
let installed: Uint8Array;

function runOf(bytes: Uint8Array): Run {
  const snapshot = decodeSnapshot(bytes);
  return new Run(snapshot.config, snapshot);
}

beforeAll(async () => {
  await lab.run(INSTALL_WEBHOOK);
  installed = QUESTIONS.snapshot(driver.run);
});

beforeEach(() => driver.replace(runOf(installed)));

async function register(phase: 'Mutating' | 'Validating', ...hooks: Partial<AgnhostHook>[]) {
  const usual = { path: '/add-label', resources: ['configmaps'] };
  const all = hooks.map((hook) => ({ ...usual, ...hook }));
  return lab.run(registerWebhooks(phase, phase.toLowerCase(), ...all));
}

/** Creates a ConfigMap. Returns the code, the message and the whole seconds that it took. */
async function create(): Promise<readonly [number, string | undefined, number]> {
  const from = driver.now();
  const { code, body } = await driver.request(CREATE);
  return [code, (body as { message?: string }).message, Math.floor((driver.now() - from) / SECOND)];
}

const FAILED = 'Internal error occurred: failed calling webhook "mutating-0.example.com": ';
const post = (why: string, url = 'hook.hooks.svc:443/add-label?timeout=10s'): string =>
  `${FAILED}failed to call webhook: Post "https://${url}": ${why}`;
const client = (service: object, caBundle = '$(base64 -w0 hook.crt)') => ({
  clientConfig: {
    service: { namespace: 'hooks', name: 'hook', path: '/add-label', ...service },
    caBundle,
  },
});

it('[AS64] patches first and validates then, and tells the witness what each webhook did', async () => {
  await register('Validating', { path: '/configmaps' }, { path: '/always-deny' });
  await register('Mutating', { path: '/nothing', failurePolicy: 'Ignore' }, {});
  const row = driver.run.cluster.sim.trace.marks().caused;
  expect(await create()).toEqual([
    400,
    'admission webhook "validating-1.example.com" denied the request: this webhook denies all requests',
    0,
  ]);

  const replay = RequestReplay.of(driver.run, { row })!;
  let notes: string[] = [];
  replay.witness((note) => {
    if (note.step === 'defaulted') notes = [];
    if ('webhook' in note) notes.push([note.step, note.webhook?.name, note.webhook?.error].join());
  });
  while (replay.step());
  expect(notes).toEqual([
    'passed,mutating-0.example.com,failed to call webhook: the server could not find the requested resource',
    'mutated,mutating-1.example.com,',
    'passed,validating-0.example.com,',
    'denied,validating-1.example.com,',
  ]);
});

describe('[AS65] a call that fails', () => {
  const UNVERIFIED = 'tls: failed to verify certificate: x509: certificate';

  it.each<[string, Partial<AgnhostHook>, string, string?]>([
    [
      'without its Service',
      client({ name: 'gone' }),
      post('service "gone" not found', 'gone.hooks.svc:443/add-label?timeout=10s'),
    ],
    [
      'without its port',
      client({ port: 1, path: undefined }),
      post('no service port 1 found for service "hook"', 'hook.hooks.svc:1/?timeout=10s'),
    ],
    ['without a caBundle', client({}, ''), post(`${UNVERIFIED} signed by unknown authority`)],
    [
      'with a caBundle that is not PEM',
      client({}, 'Cg=='),
      `${FAILED}could not get REST client: unable to load root certificates: unable to parse bytes as PEM block`,
    ],
    [
      'under another name',
      client({ name: 'other' }),
      post(
        `${UNVERIFIED} is valid for hook.hooks.svc, not other.hooks.svc`,
        'other.hooks.svc:443/add-label?timeout=10s',
      ),
      'kubectl expose deployment hook -n hooks --name other --port 443 --target-port 8443; sleep 2',
    ],
    [
      'without a Pod',
      {},
      post('dial tcp IP:443: connect: connection refused'),
      'kubectl scale deployment hook -n hooks --replicas 0; sleep 5',
    ],
    [
      'without its Deployment',
      {},
      post('dial tcp IP:443: connect: connection refused'),
      'kubectl delete deployment hook -n hooks; sleep 5',
    ],
    [
      'with a selector that matches nothing',
      {},
      post('dial tcp IP:443: connect: connection refused'),
      'kubectl set selector service hook -n hooks app=hok; sleep 2',
    ],
    [
      'to a name outside of the cluster',
      client({ name: 'far' }),
      post(
        'dial tcp: lookup hook.example.com: no such host',
        'far.hooks.svc:443/add-label?timeout=10s',
      ),
      'kubectl create service externalname far -n hooks --external-name hook.example.com',
    ],
  ])('%s', async (_, hook, message, before = 'true') => {
    await lab.run(before);
    const ip = await lab.run('kubectl get service hook -n hooks -o jsonpath={.spec.clusterIP}');
    expect(await register('Mutating', hook)).not.toContain('not modelled');
    expect(await create()).toEqual([500, message.replace('IP', ip), 0]);
  });
});

describe('[AS66] a slow webhook', () => {
  it('fails after its timeout, or is ignored then', async () => {
    await register('Mutating', { path: SLOW, timeoutSeconds: 2 });
    const late = post('context deadline exceeded', `hook.hooks.svc:443${SLOW}?timeout=2s`);
    expect(await create()).toEqual([500, late, 2]);
    await register('Mutating', { path: SLOW, timeoutSeconds: 2, failurePolicy: 'Ignore' });
    expect(await create()).toEqual([201, undefined, 2]);
  });

  it('may keep a client waiting for 34 seconds', async () => {
    const several = (length: number) => Array.from({ length }, () => ({ path: SLOW }));
    await register('Mutating', ...several(7));
    expect(await create()).toEqual([504, expect.stringContaining('Timeout: request did not'), 34]);
    await register('Mutating', ...several(6));
    expect(await create()).toEqual([201, undefined, 30]);
  });
});

describe('[AS68] validating webhooks', () => {
  it('take as long as the slowest one', async () => {
    await register('Validating', ...Array.from({ length: 7 }, () => ({ path: SLOW })));
    expect(await create()).toEqual([201, undefined, 5]);
  });

  it('are all awaited, and the first refusal to arrive is returned', async () => {
    await register('Validating', { path: SLOW, timeoutSeconds: 2 }, { path: '/always-deny' });
    expect(await create()).toEqual([400, expect.stringContaining('"validating-1.example'), 2]);
  });

  it('end the request once if its time runs out', async () => {
    await register('Mutating', ...Array.from({ length: 6 }, () => ({ path: SLOW })));
    await register('Validating', { path: SLOW }, { path: SLOW });
    let answers = 0;
    driver.run.cluster.apiServers[0]!.apiServer.witness = ({ request }, { step }) => {
      if (request.path === MAPS && step === 'answered') answers++;
    };
    expect(await create()).toEqual([504, expect.stringContaining('Timeout: request did not'), 34]);
    await driver.sleep(SECOND);
    expect(answers).toBe(1);
  });

  it('[AS69] may not patch, and their failure policy decides then', async () => {
    await register('Validating', {});
    const error = 'invalid webhook response: validating webhook may not return response.patch';
    expect(await create()).toEqual([500, expect.stringContaining(error), 0]);
    await register('Validating', { failurePolicy: 'Ignore' });
    expect(await create()).toEqual([201, undefined, 0]);
  });
});

describe('[AS67] a webhook whose program is not simulated', () => {
  const SKIPPED = 'Warning: not modelled: admission webhook mutating-0.example.com is not called\n';
  const PRIVATE = 'example.com/operator';

  /** Returns the output of a request after an operator was installed and changed. */
  async function outputWith(image: string, change = 'true'): Promise<string> {
    await lab.run(`kubectl create deployment operator --image ${image}
kubectl expose deployment operator --port 443`);
    await register('Mutating', client({ namespace: 'default', name: 'operator' }));
    await lab.run(`${change}; sleep 1`);
    return lab.run('kubectl create configmap a');
  }

  it.each([
    ['its image is public', 'quay.io/example/operator:v1'],
    ["it is cert-manager's", 'quay.io/jetstack/cert-manager-webhook:v1.19.1'],
    [
      'its ServiceAccount has a Secret for its image',
      PRIVATE,
      `kubectl create secret docker-registry pull --docker-server example.com --docker-username a --docker-password b
kubectl patch serviceaccount default -p '{"imagePullSecrets":[{"name":"pull"}]}'`,
    ],
    [
      'the old revision remains beside a wrong image',
      'quay.io/example/operator:v1',
      'sleep 10; kubectl set image deployment/operator operator=quay.io/example/no-such',
    ],
  ])('is skipped with a warning if %s', async (_, image, change?: string) => {
    expect(await outputWith(image, change)).toBe(`${SKIPPED}configmap/a created\n`);
    expect(await lab.run('kubectl create secret generic a')).toBe('secret/a created\n');
  });

  it.each([
    ['it has 0 replicas', 'example/operator', 'kubectl scale deployment operator --replicas 0'],
    ['it is deleted', 'example/operator', 'kubectl delete deployment operator'],
    ['its image is mistyped', 'registry.k8s.io/e2e-test-images/agnhots:2.63.0'],
    ['its image needs a Secret', PRIVATE],
    ['its image has no valid name', 'Example/operator:v1:v2'],
    ['it is a simulated program without a webhook', 'nginx:1.27'],
  ])('fails if %s', async (_, image, change?: string) => {
    expect(await outputWith(image, change)).toMatch(/failed calling webhook.*connection refused/);
  });
});

describe('in the middle of a call', () => {
  /** Sends a write and runs until one validating webhook has answered, and the other has not. */
  async function begin(): Promise<number> {
    await register('Mutating', {});
    await register('Validating', { path: SLOW }, { path: '/configmaps' });
    driver.command({ do: 'request', ...CREATE });
    await driver.sleep(2 * SECOND);
    expect((await driver.request({ method: 'GET', path: `${MAPS}/a` })).code).toBe(404);
    return driver.now() + 5 * SECOND;
  }

  function finish(run: Run, until: number) {
    const responses: ApiResponse[] = [];
    run.cluster.kubectl.listener = {
      answered: (_, response) => void responses.push(response),
      streamed: () => undefined,
    };
    while (run.step(until));
    return { responses, hash: run.cluster.sim.hash() };
  }

  it('a snapshot and a journey back end as the run itself does', async () => {
    const until = await begin();
    const { run } = driver;
    const [snapshot, middle] = [QUESTIONS.snapshot(run), run.stamp()];
    run.keep();
    const end = finish(run, until);
    const labels = { 'added-label': 'yes' };
    expect(end.responses).toMatchObject([{ code: 201, body: { metadata: { labels } } }]);
    expect(finish(runOf(snapshot), until)).toEqual(end);
    run.advanceHead();
    run.seek(middle.at, undefined);
    expect(run.inPast).toBe(true);
    expect(finish(run, until)).toEqual(end);
  });

  it('a restart of the API server drops the write', async () => {
    await begin();
    const { sim, apiServers } = driver.run.cluster;
    sim.stop(apiServers[0]!, 'kill');
    sim.start(apiServers[0]!);
    await driver.sleep(8 * SECOND);
    expect((await driver.request({ method: 'GET', path: `${MAPS}/a` })).code).toBe(404);
  });
});
