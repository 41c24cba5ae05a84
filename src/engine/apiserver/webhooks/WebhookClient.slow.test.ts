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

it('[AS67] passes a webhook whose program does not run here, and says so', async () => {
  await lab.run(`kubectl create deployment operator --image example.com/operator
kubectl expose deployment operator --port 443`);
  const warning = 'Warning: not modelled: admission webhook mutating-0.example.com is not called\n';
  const hook = client({ namespace: 'default', name: 'operator' });
  expect(await register('Mutating', hook)).toContain(warning);
  expect(await lab.run('kubectl create configmap a')).toBe(`${warning}configmap/a created\n`);
  expect(await lab.run('kubectl create secret generic a')).toBe('secret/a created\n');
});

describe('in the middle of a call', () => {
  /** Sends a write and runs until the slow webhook has had it for two seconds. */
  async function begin(): Promise<number> {
    await register('Mutating', { path: SLOW }, {});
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
