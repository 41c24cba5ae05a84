import { on, once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { decodeMessage, encodeMessage } from '../../../protocol/live.ts';
import { TestServer } from '../../../tooling/testing/TestServer.ts';
import { parseTokenFile } from '../serve/auth/Authenticator.ts';
import { loadLogin } from './login/loadLogin.ts';
import type { ProblemReport } from './problemReport.ts';
import { ReadClient } from './ReadClient.ts';
import { startView } from './startView.ts';
import { main } from './view.ts';
import { openCluster } from './ViewedCluster.ts';

const VALUE = 'value-of-a-secret';
const ENCODED = btoa(VALUE);

const MANIFEST = `{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: alice, namespace: shop},
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: User, name: alice}]}
---
{apiVersion: v1, kind: Secret, metadata: {name: keys, namespace: shop, annotations: {copy: ${VALUE}}},
 stringData: {password: ${VALUE}, tls.key: ${VALUE}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: shop},
 spec: {containers: [{name: web, image: nginx, envFrom: [{secretRef: {name: keys}}]}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: typo, namespace: shop},
 spec: {containers: [{name: web, image: 'nginx:none'}]}}`;

let server: TestServer;

function configFor(url: string, user: object, name = 'own'): string {
  const cluster = { server: url, 'insecure-skip-tls-verify': true };
  const config = {
    'current-context': name,
    clusters: [{ name, cluster }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name, namespace: 'shop' } }],
  };
  writeFileSync(join(server.home, name), JSON.stringify(config));
  return join(server.home, name);
}

async function run(...args: readonly string[]) {
  const printed = { out: '', err: '' };
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => !!(printed.out += text));
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => !!(printed.err += text));
  const code = await main(args);
  vi.restoreAllMocks();
  return { code, ...printed };
}

async function problems(kubeconfig: string, ...more: readonly string[]) {
  const { code, out } = await run('--kubeconfig', kubeconfig, '--problems', '-o', 'json', ...more);
  return { code, ...(JSON.parse(out) as ProblemReport) };
}

beforeAll(async () => {
  const tokens = parseTokenFile('tokens.csv', 'of-alice,alice,alice');
  server = await TestServer.start({ tokens, manifests: [{ name: 'shop.yaml', text: MANIFEST }] });
  await server.until('/api/v1/namespaces/shop/pods', /ImagePullBackOff/);
  await server.until('/api/v1/namespaces/shop/pods', /"phase":"Running"/);
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => server.stop());

const TYPO = { id: 'image-not-found', object: 'Pod/shop/typo' };

it('prints the problems of a served cluster, and exits with 1 only if there are any', async () => {
  const { kubeconfig } = server.served;
  const all = await problems(kubeconfig);
  expect(all).toMatchObject({ code: 1, ok: false, problems: [TYPO], unreadable: [] });
  expect(all.problems[0]!.sentence).toMatch(/^nginx:none cannot be pulled: .*not found/);
  expect(await problems(kubeconfig, '-n', 'default')).toMatchObject({ code: 0, ok: true });
});

it('needs only the role view in one Namespace, and does not miss the Secret that it may not read', async () => {
  const found = await problems(configFor(server.served.apiUrl, { token: 'of-alice' }));
  expect(found.problems).toMatchObject([TYPO]);
  expect(found.unreadable).toEqual(expect.arrayContaining(['Node', 'Secret', 'StorageClass']));
});

it('takes a token from an exec plugin, which runs once', async () => {
  const count = join(server.home, 'runs');
  const script = `fs.appendFileSync(process.argv[1], 'x'); console.log('{"status":{"token":"of-alice"}}')`;
  const exec = { command: process.execPath, args: ['-e', script, count] };
  expect((await problems(configFor(server.served.apiUrl, { exec }))).code).toBe(1);
  expect(readFileSync(count, 'utf8')).toBe('x');
});

it('runs a failing plugin once, without input, and keeps its words from the page', async () => {
  const count = join(server.home, 'failures');
  const script = `fs.appendFileSync(process.argv[1], 'x' + fs.readFileSync(0)); console.error('${VALUE}'); process.exit(1)`;
  const exec = { command: process.execPath, args: ['-e', script, count] };
  const warn = vi.fn();
  const login = loadLogin(configFor(server.served.apiUrl, { exec }), undefined);
  const client = new ReadClient(login, warn);
  await openCluster(client, undefined, false);
  const { status } = await openCluster(client, undefined, false);
  expect(status).toMatchObject({ state: 'lost', error: 'the login failed; the terminal says why' });
  expect([warn.mock.calls, readFileSync(count, 'utf8')]).toEqual([[[`login: ${VALUE}`]], 'x']);
});

it.each([
  [503, { code: 2, out: '' }],
  [500, { code: 0, out: expect.stringContaining('other objects report: Secret.') }],
])('takes a %i for one kind as %j', async (code, expected) => {
  const api = createServer(({ url = '' }, response) => {
    response.writeHead(url.includes('/secrets') ? code : 200, { 'Content-Encoding': 'gzip' });
    response.end(gzipSync('{}'));
  }).listen(0, '127.0.0.1');
  await once(api, 'listening');
  const file = configFor(`http://127.0.0.1:${(api.address() as AddressInfo).port}`, {});
  expect(await run('--problems', '--kubeconfig', file)).toMatchObject(expected);
  api.close();
});

it.each<[string, () => readonly string[], RegExp]>([
  ['no kubeconfig', () => [], /there is no kubeconfig at .*none; name one with --kubeconfig/],
  [
    'an unknown context',
    () => ['--kubeconfig', server.served.kubeconfig, '--context', 'x'],
    /no context "x"/,
  ],
  [
    'an unknown Namespace',
    () => ['--kubeconfig', server.served.kubeconfig, '-n', 'x'],
    /no Namespace "x"/,
  ],
  [
    'a wrong token',
    () => ['--kubeconfig', configFor(server.served.apiUrl, { token: 'x' })],
    /Unauthorized/,
  ],
  [
    'a forbidden Namespace',
    () => ['--kubeconfig', configFor(server.served.apiUrl, { token: 'of-alice' }), '-n', 'default'],
    /cannot list resource "pods"/,
  ],
])('exits with 2 for %s', async (_, args, message) => {
  vi.stubEnv('KUBECONFIG', join(server.home, 'none'));
  expect(await run('--problems', ...args())).toEqual({
    code: 2,
    out: '',
    err: expect.stringMatching(message),
  });
});

it('quotes no credential from a kubeconfig that cannot be parsed', async () => {
  const file = join(server.home, 'broken');
  writeFileSync(file, `users:\n- user:\n    token: ${VALUE}\n   name: a\n`);
  const { code, err } = await run('--problems', '--kubeconfig', file);
  expect([code, err.includes('not a valid kubeconfig'), err.includes(VALUE)]).toEqual([
    2,
    true,
    false,
  ]);
});

it('fails a watch that stays silent', async () => {
  const silent = createServer((_, response) => response.flushHeaders()).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const url = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const client = new ReadClient(loadLogin(configFor(url, {}), undefined), vi.fn());
  const read = { path: '/api/v1/pods', idleMs: 20, signal: new AbortController().signal };
  await expect(client.lines(read, () => undefined)).rejects.toThrow(/no answer|closed|aborted/);
  silent.close();
});

async function viewed() {
  const client = new ReadClient(loadLogin(server.served.kubeconfig, undefined), vi.fn());
  const cluster = await openCluster(client, undefined, false);
  const { url, close } = await startView(server.home, client, cluster, 0);
  const { origin, host, searchParams } = new URL(url);
  const address = `ws://${host}/live/${searchParams.get('real')}`;
  return { origin, address, close };
}

it("refuses a page without this start's token, or from another origin or host", async () => {
  const [{ origin, address, close }, other] = [await viewed(), await viewed()];
  const refusal = async (url: string, options: WebSocket.ClientOptions) =>
    String((await once(new WebSocket(url, options), 'error'))[0]);
  const foreign = { origin: 'http://rebound.test', headers: { host: 'rebound.test' } };
  expect(
    await refusal(address.replace(/[^/]+$/, other.address.split('/').at(-1)!), { origin }),
  ).toContain('403');
  expect(await refusal(address, { origin: foreign.origin })).toContain('403');
  expect(await refusal(address, foreign)).toContain('403');
  close();
  other.close();
});

it("gives a page objects and logs, but no change, no other path, and no Secret's value or credential", async () => {
  const { origin, address, close } = await viewed();
  const socket = new WebSocket(address, { origin });
  const messages = on(socket, 'message');
  await once(socket, 'open');
  const pods = '/api/v1/namespaces/shop/pods';
  const asked = [
    { type: 'order', order: { ask: 'object', key: 'Secret/shop/keys' } },
    { type: 'call', method: 'GET', path: `${pods}/web/log` },
    { type: 'call', method: 'DELETE', path: `${pods}/web` },
    { type: 'call', method: 'GET', path: '/api/v1/namespaces/shop/secrets/keys' },
    { type: 'order', order: { do: 'addNode' } },
    { type: 'order', order: { ask: 'snapshot' } },
  ];
  asked.forEach((message, id) => socket.send(encodeMessage({ ...message, id } as never)));
  const texts: string[] = [];
  const answers = new Map<number, unknown>();
  for await (const [data] of messages) {
    texts.push(String(data));
    const message = decodeMessage(String(data)) as { id?: number };
    if (message.id !== undefined) answers.set(message.id, message);
    if (answers.size === asked.length) break;
  }
  close();
  expect(asked.map((_, id) => answers.get(id))).toMatchObject([
    { value: { object: { data: { password: '(hidden)', 'tls.key': '(hidden)' } } } },
    { code: 200, body: expect.stringContaining('nginx') },
    { code: 405 },
    { code: 405 },
    { type: 'failed' },
    { type: 'failed' },
  ]);
  for (const secret of [VALUE, ENCODED, server.credentials.adminToken, 'PRIVATE KEY'])
    expect(texts.join()).not.toContain(secret);
});
