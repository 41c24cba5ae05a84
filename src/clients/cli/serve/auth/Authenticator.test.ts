import { KeyObject } from 'node:crypto';
import { statSync } from 'node:fs';
import type { RequestOptions } from 'node:https';
import { beforeAll, expect, it } from 'vitest';
import { issueToken } from '../../../../engine/api/core/serviceaccount/token.ts';
import { skipUnless } from '../../../../tooling/testing/skipUnless.ts';
import { TestServer } from '../../../../tooling/testing/TestServer.ts';
import { parseTokenFile } from './Authenticator.ts';
import { createAuthority } from './certificates.ts';

const CORE = '/api/v1/namespaces/default';
const MAPS = `${CORE}/configmaps`;
const MERGE = { method: 'PATCH', headers: { 'content-type': 'application/merge-patch+json' } };
const bearer = (token: string): RequestOptions => ({
  headers: { authorization: token && `Bearer ${token}` },
});

let server: TestServer;

beforeAll(async () => {
  server = await TestServer.start({ tokens: parseTokenFile('tokens', 'secret,dev,1,"a,b"\n') });
  await server.post(
    `${CORE}/pods`,
    '{metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}',
  );
  await server.until(`${CORE}/pods`, /"ready":true/);
  return () => server.stop();
}, 120_000);

async function mounted(name: string): Promise<string> {
  const query = `container=web&stdout=1&command=cat&command=/run/secrets/kubernetes.io/serviceaccount/${name}`;
  return (await server.messages(`${CORE}/pods/web/exec?${query}`, 'channel.k8s.io'))
    .map((message) => message.slice(1))
    .join('');
}

const whoami = async (options: RequestOptions): Promise<unknown> => {
  const r = await server.post<{ status: { userInfo?: object } }>(
    '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    '{}',
    options,
  );
  return r.json.status.userInfo ?? r.code;
};

const NEEDS_MODES = skipUnless(process.platform !== 'win32', 'Windows has no POSIX file modes');

it('writes secrets for their owner only', NEEDS_MODES, () => {
  for (const path of [server.served.kubeconfig, `${server.home}/pki/ca.key`])
    expect(statSync(path).mode & 0o777).toBe(0o600);
});

it('takes static tokens and impersonation, and gives no rights without a token', async () => {
  expect(await whoami(bearer('secret'))).toMatchObject({
    username: 'dev',
    groups: ['a', 'b', 'system:authenticated'],
  });
  const headers = { 'impersonate-user': 'u', 'impersonate-group': ['x, y', 'z'] };
  expect(await whoami({ headers })).toMatchObject({
    groups: ['x, y', 'z', 'system:authenticated'],
  });
  expect(await whoami({ headers: { ...headers, authorization: 'Bearer secret' } })).toBe(403);
  expect(await whoami(bearer('wrong'))).toBe(401);
  for (const path of [
    MAPS,
    `${MAPS}?watch=1`,
    '/metrics',
    '/openapi/v2',
    `${CORE}/pods/web/log?follow=true`,
  ]) {
    expect((await server.send(path, bearer(''))).code, path).toBe(403);
  }
  const upgrade = {
    authorization: '',
    connection: 'Upgrade',
    upgrade: 'SPDY/3.1',
    'x-stream-protocol-version': 'v4.channel.k8s.io',
  };
  expect((await server.send(`${CORE}/pods/web/exec?command=ls`, { headers: upgrade })).code).toBe(
    403,
  );
});

it('takes the token of a ServiceAccount only with its own signature and audience', async () => {
  const issue = async (spec: string) =>
    (
      await server.post<{ status: { token: string } }>(
        `${CORE}/serviceaccounts/default/token`,
        `spec: ${spec}`,
      )
    ).json.status.token;
  const token = await issue('{}');
  expect(await whoami(bearer(token))).toHaveProperty(
    'username',
    'system:serviceaccount:default:default',
  );
  const keyless = issueToken(JSON.parse(Buffer.from(token.split('.')[1]!, 'base64url').toString()));
  expect(await whoami(bearer(keyless))).toBe(401);
  expect(await whoami(bearer(await issue('{audiences: [other]}')))).toBe(401);
});

it('takes the token and the certificate that are mounted in a Pod', async () => {
  const ca = await mounted('ca.crt');
  expect((await server.send(`${MAPS}/kube-root-ca.crt`)).json).toHaveProperty('data', {
    'ca.crt': ca,
  });
  expect(await whoami({ ca, ...bearer(await mounted('token')) })).toMatchObject({
    username: 'system:serviceaccount:default:default',
    extra: {
      'authentication.kubernetes.io/credential-id': [expect.stringMatching(/^JTI=[\da-f-]{36}$/)],
      'authentication.kubernetes.io/node-name': ['worker-1'],
      'authentication.kubernetes.io/pod-name': ['web'],
    },
  });
});

it('signs an approved request, and takes only certificates of its own authority', async () => {
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const { Pkcs10CertificateRequestGenerator: generator } = await import('@peculiar/x509');
  const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(signingAlgorithm, true, ['sign']);
  const submit = async (name: string, group: string, usage: string) => {
    const made = await generator.create({ name: `CN=${name}, O=${group}`, keys, signingAlgorithm });
    return server.post(
      path,
      `{metadata: {name: ${name}}, spec: {request: ${btoa(made.toString('pem'))}, signerName: kubernetes.io/kube-apiserver-client, usages: [${usage}]}}`,
    );
  };
  await submit('member', 'dev', 'client auth');
  await submit('server', 'dev', 'server auth');
  expect(await submit('master', 'system:masters', 'client auth')).toHaveProperty('code', 403);
  for (const name of ['member', 'server']) {
    await server.post(
      `${path}/${name}/approval`,
      'status: {conditions: [{type: Approved, status: "True"}]}',
      MERGE,
    );
  }
  const { status } = await server.until<{ status: { certificate: string } }>(
    path,
    /"certificate":/,
  );
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' });
  expect(await whoami({ ...bearer(''), key, cert: atob(status.certificate) })).toEqual({
    username: 'member',
    groups: ['dev', 'system:authenticated'],
  });
  expect(await server.until(path, /"Failed"/)).toHaveProperty('metadata.name', 'server');
  expect(await whoami({ ...bearer(''), ...(await createAuthority()) })).toBe(401);
});

it('reads the token file as CSV, whose fourth field has the groups', () => {
  expect(parseTokenFile('t', '"s","Kim, ""H""",1,a,b\r\n')).toEqual([
    ['s', { username: 'Kim, "H"', uid: '1', groups: ['a', 'system:authenticated'] }],
  ]);
  expect(() => parseTokenFile('t', '\ns, dev, 1')).toThrow('t:2: remove the spaces');
  expect(() => parseTokenFile('t', 's,dev,1,"a')).toThrow('t:1: expected token');
});
