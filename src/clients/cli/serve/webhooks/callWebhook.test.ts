import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { TestServer } from '../../../../tooling/testing/TestServer.ts';
import { createServerCertificate } from '../auth/certificates.ts';

const CORE = '/api/v1/namespaces/default';
const MAPS = `${CORE}/configmaps`;
const MERGE = { method: 'PATCH', headers: { 'content-type': 'application/merge-patch+json' } };

const TYPE = { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview' };

let server: TestServer;

beforeAll(async () => {
  server = await TestServer.start();
  return () => server.stop();
}, 120_000);

const base = '/apis/admissionregistration.k8s.io/v1';
const register = (phase: string, name: string, rest: string, label = name) =>
  server.post(
    `${base}/${phase}webhookconfigurations`,
    `
      metadata: {name: ${name}}
      webhooks:
      - {name: ${name}.example.com, sideEffects: None, admissionReviewVersions: [v1], objectSelector: {matchLabels: {hook: ${label}}}, ${rest},
         rules: [{apiGroups: [""], apiVersions: [v1], resources: [configmaps], operations: ["*"]}]}`,
  );

interface Review {
  readonly uid: string;
  readonly operation: string;
  readonly name?: string;
}

/** Starts a webhook server for one test. Returns its URL, and the `clientConfig` for a path. */
async function startHook(answer: (path: string, request: Review) => object | Promise<object>) {
  const { authority } = server.credentials;
  const hook = createServer(await createServerCertificate(authority), (message, response) => {
    void json(message).then(async (review) => {
      const { request } = review as { request: Review };
      const result = await answer(message.url!.slice(1).split('?')[0]!, request);
      return response.end(
        JSON.stringify({ ...TYPE, response: { uid: request.uid, allowed: true, ...result } }),
      );
    });
  });
  await once(hook.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void hook.close());
  const url = `https://127.0.0.1:${(hook.address() as AddressInfo).port}`;
  return {
    url,
    at: (path: string) =>
      `clientConfig: {url: "${url}/${path}", caBundle: ${btoa(authority.cert)}}`,
  };
}

const add = (path: string, value: unknown): object => ({
  patchType: 'JSONPatch',
  patch: btoa(JSON.stringify([{ op: 'add', path, value }])),
});

it('calls webhooks on loopback once, and applies their patch, warning, denial and failure policy', async () => {
  const calls: string[] = [];
  const { url, at } = await startHook((phase, { operation, name }) => {
    calls.push(`/${phase} ${operation} ${name}`);
    if (phase === 'mutating') return operation === 'DELETE' ? {} : add('/data', { by: 'hook' });
    return { allowed: operation === 'CREATE', status: { message: 'frozen' }, warnings: ['seen'] };
  });
  for (const phase of ['mutating', 'validating']) await register(phase, 'a', at(phase));

  const created = await server.post<KubeObject>(
    MAPS,
    'metadata: {generateName: a-, labels: {hook: a}}',
  );
  const { name } = created.json.metadata!;
  expect(created).toMatchObject({
    json: { data: { by: 'hook' } },
    headers: { warning: '299 - "seen"' },
  });
  const denied = 'admission webhook "a.example.com" denied the request: frozen';
  expect((await server.post(`${MAPS}/${name}`, 'data: {x: y}', MERGE)).json.message).toBe(denied);
  expect(calls).toEqual([
    '/mutating CREATE undefined',
    `/validating CREATE ${name}`,
    `/mutating UPDATE ${name}`,
    `/validating UPDATE ${name}`,
  ]);
  expect((await server.send(`${MAPS}?labelSelector=hook`, { method: 'DELETE' })).json.message).toBe(
    denied,
  );

  for (const [policy, code] of [
    ['Fail', 500],
    ['Ignore', 201],
  ] as const) {
    await register(
      'validating',
      `untrusted${code}`,
      `clientConfig: {url: "${url}"}, failurePolicy: ${policy}`,
    );
    expect(
      (await server.post(MAPS, `metadata: {generateName: a-, labels: {hook: untrusted${code}}}`))
        .code,
    ).toBe(code);
  }
});

it('calls validating webhooks together, and refuses a patch from them', async () => {
  const waiting: (() => void)[] = [];
  const { at } = await startHook(async (name) => {
    // Neither answers before both were called.
    await new Promise<void>((resolve) => {
      if (waiting.push(resolve) === 2) for (const release of waiting) release();
    });
    return name === 'b1' ? add('/data', {}) : { warnings: ['seen'] };
  });
  for (const name of ['b1', 'b2']) await register('validating', name, at(name), 'b');
  expect(await server.post(MAPS, 'metadata: {name: b, labels: {hook: b}}')).toMatchObject({
    code: 500,
    json: { message: expect.stringMatching(/"b1.example.com".* may not return response.patch$/) },
    headers: { warning: '299 - "seen"' },
  });
});

it('calls a webhook with IfNeeded once more, only after a later one has changed the object', async () => {
  const calls: string[] = [];
  const { at } = await startHook((name) => {
    calls.push(name);
    return add(`/data/${name}`, 'set');
  });
  const again = 'reinvocationPolicy: IfNeeded';
  const late =
    'matchConditions: [{name: a, expression: "has(object.data.c4) && !has(object.data.given)"}]';
  for (const [name, rest] of Object.entries({
    c1: again,
    c2: `${again}, ${late}`,
    c3: 'reinvocationPolicy: Never',
    c4: again,
  }))
    await register('mutating', name, `${at(name)}, ${rest}`, 'c');
  const callsFor = async (data: string): Promise<string> => {
    const created = await server.post(
      MAPS,
      `{metadata: {generateName: c-, labels: {hook: c}}, data: {${data}}}`,
    );
    expect(created.json).toMatchObject({ data: { c1: 'set', c3: 'set', c4: 'set' } });
    return calls.splice(0).join(' ');
  };
  expect(await callsFor('a: b')).toBe('c1 c3 c4 c1');
  expect(await callsFor('c3: set, c4: set, given: a')).toBe('c1 c3 c4');
});
