import { symlinkSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { loopbackOnly } from '../../../../tooling/testing/loopbackOnly.ts';
import { MockApi } from '../../../../tooling/testing/MockApi.ts';
import { MockProxy } from '../../../../tooling/testing/MockProxy.ts';
import { cp949 } from '../../../../tooling/testing/savedForms.ts';
import { skipUnless } from '../../../../tooling/testing/skipUnless.ts';
import { ReadClient } from '../ReadClient.ts';
import { loadLogin } from './loadLogin.ts';

loopbackOnly();

let api: MockApi;
beforeAll(async () => void (api = await MockApi.start()));
afterEach(() => api.reset());
afterAll(() => api.stop());

/** Sends one request with these files as KUBECONFIG, and returns what the server has received. */
async function requestWith(...contents: readonly (string | Uint8Array)[]) {
  const files = contents.map((content, index) => api.write(`${index}/config`, content));
  vi.stubEnv('KUBECONFIG', files.join(delimiter));
  const client = new ReadClient(loadLogin(undefined, undefined), vi.fn());
  await client.text({ path: '/api', idleMs: 60_000, signal: new AbortController().signal });
  return api.requests.at(-1)!;
}

const GOOD = { headers: { authorization: 'Bearer good' } };

describe('the file', () => {
  const adding = (list: string, entry: string) => (text: string) =>
    text.replace(`${list}:\n`, `${list}:\n  - ${entry}\n`);

  it.each<[string, (text: string) => string | Uint8Array]>([
    [
      'an unused context without a cluster',
      adding('contexts', '{name: a, context: {namespace: a}}'),
    ],
    ['an unused context without content', adding('contexts', '{name: a, context: null}')],
    ['an unused cluster without a server', adding('clusters', '{name: a, cluster: {server: ""}}')],
    ['an entry without a name', adding('users', '{user: {}}')],
    ['an unused user with a missing file', adding('users', '{name: a, user: {tokenFile: none}}')],
    ['UTF-16', (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['a byte order mark', (text) => `\uFEFF${text}`],
    ['a comment in CP949', (text) => cp949(`# 한\n${text}`)],
    ['a last line ---', (text) => `${text}---\n`],
    ['a second document', (text) => `---\n${text}---\ncurrent-context: other\n`],
    ['a repeated key', (text) => `current-context: other\n${text}`],
    ['JSON with tabs', (text) => JSON.stringify(parse(text), null, '\t')],
  ])('may have %s', async (_, change) => {
    expect(await requestWith(change(api.kubeconfig()))).toMatchObject(GOOD);
  });

  it.each(['', '\n', '# nothing\n', '---\n', 'clusters: null\ncurrent-context: ""\n'])(
    'may follow a file with only %j',
    async (empty) => expect(await requestWith(empty, api.kubeconfig())).toMatchObject(GOOD),
  );

  it('takes each entry from the first file that has it, with paths relative to that file', async () => {
    api.write('0/token', 'first\n');
    api.write('1/ca.crt', api.certificates.root.cert);
    const first = 'users: [{name: own, user: {tokenFile: token}}]';
    const cluster = { 'certificate-authority-data': null, 'certificate-authority': 'ca.crt' };
    const { headers } = await requestWith(first, api.kubeconfig(cluster));
    expect(headers.authorization).toBe('Bearer first');
  });

  it.each<[() => string, RegExp]>([
    [() => api.kubeconfig({ server: null }), /^the cluster "own" has no server$/],
    [() => api.kubeconfig({ server: 'ftp://127.0.0.1' }), /"own" is not an http or https URL$/],
    [() => api.kubeconfig({ 'proxy-url': 'a:secret@b' }), /is not an http, https or socks5 URL$/],
    [() => api.kubeconfig().replace('cluster: own', ''), /"own" names no cluster/],
    [
      () => api.kubeconfig({}, { token: ['secret'] }),
      /token in the user "own" has the wrong type$/,
    ],
    [() => 'users: secret', /kubeconfig: users in the file has the wrong type$/],
    [() => 'secret', /kubeconfig: the file is not a mapping$/],
    [() => 'a: b\ntoken: secret: c\n', /kubeconfig: invalid YAML at line 2$/],
    [
      () => 'a:\n\ttoken: secret',
      /at line 2\nhint: .*config, line 2: .* tabs for indentation\. Replace them with spaces$/,
    ],
    [() => 'password: *secret', /kubeconfig: invalid YAML$/],
    [() => '', /has no current context/],
  ])('is refused without being quoted, case %#', async (content, message) => {
    await expect(requestWith(content())).rejects.toThrow(message);
  });
});

describe('the cluster', () => {
  it('may have an intermediate certificate authority', async () => {
    const cluster = { 'certificate-authority-data': btoa(api.certificates.intermediate.cert) };
    expect(await requestWith(api.kubeconfig(cluster))).toMatchObject(GOOD);
  });

  it('is trusted also when the context has no user', async () => {
    const { headers } = await requestWith(api.kubeconfig().replace('user: own', ''));
    expect(headers.authorization).toBeUndefined();
  });

  it('may have a path, and another name in its certificate', async () => {
    const cluster = { server: `${api.url}/k8s/one/`, 'tls-server-name': 'api.test' };
    expect((await requestWith(api.kubeconfig(cluster))).url).toBe('/k8s/one/api');
  });

  it.each<[string, () => object]>([
    ['an unknown authority', () => ({ 'certificate-authority-data': null })],
    [
      'another authority',
      () => ({ 'certificate-authority-data': btoa(api.certificates.client.cert) }),
    ],
    ['another name', () => ({ 'tls-server-name': 'other.test' })],
  ])('gets no request if its certificate has %s', async (_, cluster) => {
    await expect(requestWith(api.kubeconfig(cluster()))).rejects.toThrow(/certificate/);
    expect(api.requests).toEqual([]);
  });

  it('is not verified with insecure-skip-tls-verify', async () => {
    const cluster = { 'certificate-authority-data': null, 'insecure-skip-tls-verify': true };
    expect(await requestWith(api.kubeconfig(cluster))).toMatchObject(GOOD);
  });

  it.each(['http://', ''])(
    'gets no credential over plain HTTP, written as "%s"',
    async (scheme) => {
      const server = api.plainUrl.replace('http://', scheme);
      expect((await requestWith(api.kubeconfig({ server }))).headers.authorization).toBeUndefined();
    },
  );

  it('gets no credential without a scheme, even with insecure-skip-tls-verify', async () => {
    const server = api.plainUrl.replace('http://', '');
    const kubeconfig = api.kubeconfig({ server, 'insecure-skip-tls-verify': true });
    expect((await requestWith(kubeconfig)).headers.authorization).toBeUndefined();
  });

  it('gets the credential over plain HTTP with insecure-skip-tls-verify', async () => {
    const cluster = { server: api.plainUrl, 'insecure-skip-tls-verify': true };
    expect(await requestWith(api.kubeconfig(cluster))).toMatchObject(GOOD);
  });
});

describe('a proxy', () => {
  async function startProxy(protocol: 'http' | 'socks5', target = api.url) {
    const proxy = new MockProxy(protocol, target);
    onTestFinished(() => proxy.stop());
    return { proxy, url: await proxy.start() };
  }

  it.each([
    ['HTTPS_PROXY', 'http', 'CONNECT api.test:6443 jane:p@ss'],
    ['https_proxy', 'socks5', 'SOCKS api.test:6443 jane:p@ss'],
  ] as const)('is taken from %s, with %s', async (variable, protocol, request) => {
    const { proxy, url } = await startProxy(protocol);
    vi.stubEnv(variable, url.replace('//', '//jane:p%40ss@'));
    const { headers } = await requestWith(api.kubeconfig({ server: 'https://api.test:6443' }));
    expect(headers).toMatchObject({ ...GOOD.headers, host: 'api.test:6443' });
    expect(headers['proxy-authorization']).toBeUndefined();
    expect(proxy.requests).toEqual([request]);
  });

  it('gets a plain HTTP request without a tunnel', async () => {
    const { proxy, url } = await startProxy('http', api.plainUrl);
    vi.stubEnv('HTTP_PROXY', url);
    await requestWith(api.kubeconfig({ server: 'http://api.test' }));
    expect(proxy.requests).toEqual(['GET http://api.test/api']);
  });

  it('of the environment is not used for loopback', async () => {
    const { proxy, url } = await startProxy('http');
    vi.stubEnv('HTTPS_PROXY', url);
    expect(await requestWith(api.kubeconfig())).toMatchObject(GOOD);
    expect(proxy.requests).toEqual([]);
  });

  it.each(['http', 'socks5'] as const)(
    'of proxy-url overrides the environment, and reaches an IP address with %s',
    async (protocol) => {
      const { proxy, url } = await startProxy(protocol);
      vi.stubEnv('NO_PROXY', '*');
      expect(await requestWith(api.kubeconfig({ 'proxy-url': url }))).toMatchObject(GOOD);
      expect(proxy.requests).toEqual([expect.stringContaining(new URL(api.url).host)]);
    },
  );

  it("does not hide a certificate that lacks the server's name", async () => {
    const { url } = await startProxy('socks5');
    const config = api.kubeconfig({ server: 'https://other.test', 'proxy-url': url });
    await expect(requestWith(config)).rejects.toThrow(/other\.test/);
    expect(api.requests).toEqual([]);
  });

  it('of proxy-url may have a password that is not escaped', () => {
    const config = api.kubeconfig({ 'proxy-url': 'http://jane:12/a#b@127.0.0.1:3128' });
    const { proxy } = loadLogin(api.write('unescaped', config), undefined);
    expect(proxy?.href).toBe('http://jane:12%2Fa%23b@127.0.0.1:3128/');
  });

  it('is named when it refuses or is down', async () => {
    const { proxy, url } = await startProxy('http');
    const config = api.kubeconfig({ 'proxy-url': url.replace('//', '//jane:secret@') });
    proxy.refusal = 403;
    await expect(requestWith(config)).rejects.toThrow(`proxy ${url}: 403 Refused`);
    proxy.stop();
    await expect(requestWith(config)).rejects.toThrow(`proxy ${url}: connect ECONNREFUSED`);
  });
});

describe('the user', () => {
  const printing = (expression: string) => ({
    apiVersion: 'client.authentication.k8s.io/v1beta1',
    command: process.execPath,
    args: [
      '-p',
      `const info = JSON.parse(process.env.KUBERNETES_EXEC_INFO);
       JSON.stringify({ kind: info.kind, apiVersion: info.apiVersion, status: ${expression} })`,
    ],
  });
  const oidc = (token: string) => ({
    'auth-provider': {
      name: 'oidc',
      config: { 'client-id': 'a', 'idp-issuer-url': api.url, 'id-token': token },
    },
  });
  const jwt = (exp: number) =>
    `e30.${Buffer.from(JSON.stringify({ exp })).toString('base64url')}.a`;

  it.each<[string, () => object, string]>([
    ['a password', () => ({ username: 'a', password: 'b' }), 'Basic YTpi'],
    [
      'a token file',
      () => ({ token: 'old', tokenFile: api.write('token', 'new\n') }),
      'Bearer new',
    ],
    ['a token and a missing file', () => ({ token: 'old', tokenFile: 'none' }), 'Bearer old'],
    [
      'a token and a plugin',
      () => ({ token: 'own', exec: printing('process.exit(1)') }),
      'Bearer own',
    ],
    ['an OIDC token', () => oidc(jwt(4e9)), `Bearer ${jwt(4e9)}`],
    [
      'a token of the gcp provider',
      () => ({ 'auth-provider': { name: 'gcp', config: { 'access-token': 'cached' } } }),
      'Bearer cached',
    ],
  ])('logs in with %s', async (_, user, authorization) => {
    expect((await requestWith(api.kubeconfig({}, user()))).headers).toMatchObject({
      authorization,
    });
  });

  it('does not send an OIDC token that has expired', async () => {
    await expect(requestWith(api.kubeconfig({}, oidc(jwt(1))))).rejects.toMatchObject({
      cause: { message: expect.stringContaining('run "kubectl get pods" to refresh it') },
    });
  });

  it('logs in with a client certificate, from files or from a plugin', async () => {
    const { cert, key } = api.certificates.client;
    api.write('0/jane.crt', cert);
    const files = { 'client-certificate': 'jane.crt', 'client-key-data': btoa(key) };
    const exec = printing(JSON.stringify({ clientCertificateData: cert, clientKeyData: key }));
    for (const user of [files, { exec }])
      expect((await requestWith(api.kubeconfig({}, user))).client).toBe('jane');
  });

  it('impersonates', async () => {
    const user = {
      token: 'good',
      as: '지민',
      'as-uid': '7',
      'as-groups': ['a', 'b'],
      'as-user-extra': { 'example.test/team': ['c'] },
    };
    expect((await requestWith(api.kubeconfig({}, user))).headers).toMatchObject({
      'impersonate-user': Buffer.from('지민').toString('latin1'),
      'impersonate-uid': '7',
      'impersonate-group': 'a, b',
      'impersonate-extra-example.test%2fteam': 'c',
    });
  });

  // Windows allows symbolic links only with special rights.
  it(
    "finds a plugin relative to the kubeconfig's folder",
    skipUnless(process.platform !== 'win32', 'Windows cannot run a plugin through a symbolic link'),
    async () => {
      const name = basename(process.execPath);
      symlinkSync(process.execPath, join(api.folder, name));
      const exec = { ...printing('{ token: "good" }'), command: `../${name}` };
      expect(await requestWith(api.kubeconfig({}, { exec }))).toMatchObject(GOOD);
    },
  );

  it('tells a plugin its variables and, on request, the cluster', async () => {
    const told = async (provideClusterInfo: boolean): Promise<unknown> => {
      const exec = {
        ...printing('{ token: JSON.stringify({ ...info.spec, team: process.env.TEAM }) }'),
        env: [{ name: 'TEAM', value: 'blue' }],
        provideClusterInfo,
      };
      const extensions = [{ name: 'client.authentication.k8s.io/exec', extension: { id: 'one' } }];
      const { headers } = await requestWith(api.kubeconfig({ extensions }, { exec }));
      return JSON.parse(headers.authorization!.replace('Bearer ', ''));
    };
    expect(await told(false)).toEqual({ interactive: false, team: 'blue' });
    const authority = btoa(api.certificates.root.cert);
    expect(await told(true)).toMatchObject({
      cluster: { server: api.url, 'certificate-authority-data': authority, config: { id: 'one' } },
    });
  });
});
