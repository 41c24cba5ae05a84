import * as k8s from '@kubernetes/client-node';
import { KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { statSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import type { RequestOptions } from 'node:https';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { PassThrough, Readable } from 'node:stream';
import { json, text } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { issueToken } from '../../engine/api/core/serviceaccount/token.ts';
import { TestServer } from '../../tools/TestServer.ts';
import { parseTokenFile } from './auth/Authenticator.ts';
import { createAuthority, createServerCertificate } from './auth/certificates.ts';

const CORE = '/api/v1/namespaces/default';
const MAPS = `${CORE}/configmaps`;
const POST = { method: 'POST' };
const MERGE = { method: 'PATCH', headers: { 'content-type': 'application/merge-patch+json' } };
const namespace = 'default';
const config = new k8s.KubeConfig();
const bearer = (token: string): RequestOptions => ({
  headers: { authorization: token && `Bearer ${token}` },
});

let server: TestServer;

beforeAll(async () => {
  const web =
    '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}, {name: db, image: redis, args: [--bind, 127.0.0.1, --requirepass, a]}]}}';
  server = await TestServer.start({
    manifests: [{ name: 'web.yaml', text: web }],
    tokens: parseTokenFile('tokens', 'secret,dev,1,"a,b"\n'),
  });
  config.loadFromFile(server.served.kubeconfig);
  await server.until(`${CORE}/pods`, /"ready":true.*"ready":true/);
  return () => {
    server.stop();
    expect(server.logged).toEqual([]);
  };
}, 120_000);

describe('@kubernetes/client-node', () => {
  it('creates, patches and deletes while an informer and a watch follow', async () => {
    const api = config.makeApiClient(k8s.CoreV1Api);
    const labelSelector = 'client=node';
    const informer = k8s.makeInformer(
      config,
      MAPS,
      () => api.listNamespacedConfigMap({ namespace, labelSelector }),
      labelSelector,
    );
    const seen: string[] = [];
    for (const verb of ['add', 'update'] as const)
      informer.on(verb, (o) => seen.push(`${verb} ${o.data?.['a']}`));
    const deleted = new Promise((done) => informer.on('delete', done));
    await informer.start();
    const body = { metadata: { name: 'a', labels: { client: 'node' } }, data: { a: '1' } };
    const { metadata } = await api.createNamespacedConfigMap({ namespace, body });
    await api.patchNamespacedConfigMap({
      namespace,
      name: 'a',
      body: [{ op: 'replace', path: '/data/a', value: '둘' }],
    });
    await api.deleteNamespacedConfigMap({ namespace, name: 'a' });
    await deleted;
    await informer.stop();
    expect(seen).toEqual(['add 1', 'update 둘']);

    const resumed: string[] = [];
    const query = {
      resourceVersion: metadata!.resourceVersion,
      timeoutSeconds: 1,
      allowWatchBookmarks: true,
    };
    await new Promise(
      (done) => void new k8s.Watch(config).watch(MAPS, query, (type) => resumed.push(type), done),
    );
    expect(resumed).toEqual(['MODIFIED', 'DELETED', 'BOOKMARK']);
  });

  async function exec(command: string[], input?: Buffer, tty = false) {
    const [stdout, stderr] = [new PassThrough(), new PassThrough()];
    const stdin = input ? Readable.from([input]) : null;
    const status = await new Promise<k8s.V1Status>((done, fail) => {
      new k8s.Exec(config)
        .exec(namespace, 'web', 'web', command, stdout, stderr, stdin, tty, done)
        .catch(fail);
    });
    return { status, stdout: stdout.read() as Buffer, stderr: String(stderr.read() ?? '') };
  }

  it('executes a command and gets its output and exit code', async () => {
    const { status, stdout } = await exec(['sh', '-c', 'hostname; exit 3']);
    expect(String(stdout)).toBe('web\n');
    expect(status.details?.causes).toEqual([{ reason: 'ExitCode', message: '3' }]);
  });

  it('passes binary input to a command', async () => {
    const bytes = Buffer.from(Array.from({ length: 256 }, (_, i) => i));
    expect(await exec(['cat'], bytes)).toMatchObject({
      status: { status: 'Success' },
      stdout: bytes,
    });
  });

  it('echoes and edits the lines of a terminal', async () => {
    const { stdout } = await exec(['sh'], Buffer.from('echo $((6*8\x7f7))\rexit\r'), true);
    expect(String(stdout)).toContain('echo $((6*8\b \b7))\r\n');
    expect(String(stdout)).toContain('42\r\n');
  });

  it('forwards a port', async () => {
    const [input, output] = [new PassThrough(), new PassThrough()];
    const socket = await new k8s.PortForward(config).portForward(
      namespace,
      'web',
      [80],
      output,
      null,
      input,
    );
    input.write('GET / HTTP/1.0\r\n\r\n');
    await once(socket as WebSocket, 'close');
    expect(String(output.read())).toMatch(/^HTTP\/1.1 200 OK[^]*Welcome to nginx/);
  });

  it('follows a log until its container ends', async () => {
    const container =
      '{name: a, image: busybox, command: [sh, -c, "echo 1; sleep 5; echo 2; sleep 5; echo 3"]}';
    await server.post(
      `${CORE}/pods`,
      `{metadata: {name: count}, spec: {restartPolicy: Never, containers: [${container}]}}`,
    );
    await server.until(`${CORE}/pods`, /"count".*"running"/);
    const output = new PassThrough();
    await new k8s.Log(config).log(namespace, 'count', 'a', output, { follow: true });
    expect(await text(output)).toBe('1\n2\n3\n');
  });
});

/** Opens a WebSocket, sends the texts, and returns all messages until the server closes it. */
async function messagesOf(path: string, protocol: string, sent: string[] = []): Promise<string[]> {
  const { authority, adminToken } = server.credentials;
  const headers = { authorization: `Bearer ${adminToken}` };
  const socket = new WebSocket(server.served.apiUrl + path, protocol, {
    ca: authority.cert,
    headers,
  });
  const messages: string[] = [];
  socket.on('open', () => sent.forEach((part) => socket.send(Buffer.from(part))));
  socket.on('message', (data: Buffer) => messages.push(String(data)));
  await once(socket, 'close');
  return messages;
}

async function mounted(name: string): Promise<string> {
  const query = `container=web&stdout=1&command=cat&command=/run/secrets/kubernetes.io/serviceaccount/${name}`;
  return (await messagesOf(`${CORE}/pods/web/exec?${query}`, 'channel.k8s.io')).join('').slice(1);
}

describe('WebSocket', () => {
  it('carries a watch and a log', async () => {
    const [event] = await messagesOf(
      `${CORE}/services?watch=1&timeoutSeconds=1`,
      'base64.binary.k8s.io',
    );
    expect(JSON.parse(event!)).toHaveProperty('object.metadata.name', 'kubernetes');
    const path = `${CORE}/pods/web/log?container=db`;
    const log = String((await server.send(path)).bytes);
    expect(await messagesOf(path, 'binary.k8s.io')).toEqual([log]);
    expect(await messagesOf(path, 'base64.binary.k8s.io')).toEqual([btoa(log)]);
    await expect(messagesOf(`${CORE}/pods/none/log`, 'binary.k8s.io')).rejects.toThrow('404');
  });

  it("forwards Redis commands to a Pod's loopback, and ends at an oversized one", async () => {
    const get = '*2 $3 GET $1 k ';
    const sent = [`${get}*2 $4 AUTH $1 a ${get}*3 $3 S`, `ET $1 k $3 둘 ${get}*1 $9999999 `];
    const messages = await messagesOf(
      `${CORE}/pods/web/portforward?ports=6379`,
      'v4.channel.k8s.io',
      sent.map((part) => `\0${part.replaceAll(' ', '\r\n')}`),
    );
    expect(messages.slice(2).map((m) => m.slice(1))).toEqual([
      '-NOAUTH Authentication required.\r\n',
      '+OK\r\n',
      '$-1\r\n',
      '+OK\r\n',
      '$3\r\n둘\r\n',
      expect.stringContaining('Redis protocol error'),
    ]);
  });
});

describe('authentication', () => {
  const whoami = async (options: RequestOptions): Promise<unknown> => {
    const r = await server.post<{ status: { userInfo?: object } }>(
      '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      '{}',
      options,
    );
    return r.json.status.userInfo ?? r.code;
  };

  it('writes secrets for their owner only', () => {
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
    const keyless = issueToken(
      JSON.parse(Buffer.from(token.split('.')[1]!, 'base64url').toString()),
    );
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
    for (const [name, group] of [
      ['member', 'dev'],
      ['master', 'system:masters'],
    ]) {
      const request = btoa(
        (
          await generator.create({ name: `CN=${name}, O=${group}`, keys, signingAlgorithm })
        ).toString('pem'),
      );
      await server.post(
        path,
        `{metadata: {name: ${name}}, spec: {request: ${request}, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}`,
      );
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
    expect(await server.until(path, /"Failed"/)).toHaveProperty('metadata.name', 'master');
    expect(await whoami({ ...bearer(''), ...(await createAuthority()) })).toBe(401);
  });
});

describe('admission webhooks', () => {
  const base = '/apis/admissionregistration.k8s.io/v1';
  const register = (phase: string, name: string, rest: string) =>
    server.post(
      `${base}/${phase}webhookconfigurations`,
      `
      metadata: {name: ${name}}
      webhooks:
      - {name: ${name}.example.com, sideEffects: None, admissionReviewVersions: [v1], objectSelector: {matchLabels: {hook: ${name}}}, ${rest},
         rules: [{apiGroups: [""], apiVersions: [v1], resources: [configmaps], operations: ["*"]}]}`,
    );

  it('calls those on loopback once, and applies their patch, warning, denial and failure policy', async () => {
    const { authority } = server.credentials;
    const calls: string[] = [];
    const answer = async (message: IncomingMessage): Promise<string> => {
      const { uid, operation, name } = (
        (await json(message)) as { request: Record<string, string> }
      ).request;
      calls.push(`${message.url!.split('?')[0]} ${operation} ${name}`);
      const patch = btoa('[{"op":"add","path":"/data","value":{"by":"hook"}}]');
      const verdict = {
        allowed: operation === 'CREATE',
        status: { message: 'frozen' },
        warnings: ['seen'],
      };
      return JSON.stringify({
        response: {
          uid,
          ...(message.url!.startsWith('/mutating') ? { allowed: true, patch } : verdict),
        },
      });
    };
    const hook = createServer(
      await createServerCertificate(authority),
      (m, r) => void answer(m).then((body) => r.end(body)),
    );
    await once(hook.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void hook.close());
    const url = `https://127.0.0.1:${(hook.address() as AddressInfo).port}`;
    for (const phase of ['mutating', 'validating'])
      await register(
        phase,
        'a',
        `clientConfig: {url: "${url}/${phase}", caBundle: ${btoa(authority.cert)}}`,
      );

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
    expect(
      (await server.send(`${MAPS}?labelSelector=hook`, { method: 'DELETE' })).json.message,
    ).toBe(denied);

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

  it('skips one behind a Service, with a warning', async () => {
    const { headers } = await register(
      'validating',
      'b',
      'clientConfig: {service: {namespace: a, name: b}}',
    );
    expect(headers.warning).toContain(
      'not modelled: admission webhook b.example.com is not called',
    );
    expect((await server.post(MAPS, 'metadata: {name: b, labels: {hook: b}}')).code).toBe(201);
  });
});

describe('HTTP', () => {
  it('publishes built-in and custom kinds in OpenAPI', async () => {
    const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    const before = await server.send('/openapi/v2');
    expect(before.json).toHaveProperty(
      [
        'definitions',
        'io.k8s.api.core.v1.PodSpec',
        'properties',
        'containers',
        'x-kubernetes-patch-merge-key',
      ],
      'name',
    );
    const cached = { headers: { 'if-none-match': before.headers.etag } };
    expect((await server.send('/openapi/v2', cached)).code).toBe(304);
    const version =
      '{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer, nullable: true}}}}}';
    await server.post(
      path,
      `{metadata: {name: things.example.com}, spec: {group: example.com, scope: Cluster, names: {plural: things, kind: Thing}, versions: [${version}]}}`,
    );
    await server.until(path, /"Established","status":"True"/);
    const size = ['com.example.v1.Thing', 'properties', 'size'];
    expect((await server.send('/openapi/v2', cached)).json).toHaveProperty(
      ['definitions', ...size],
      {},
    );
    expect((await server.send('/openapi/v3')).json).toHaveProperty([
      'paths',
      'apis/example.com/v1',
    ]);
    expect((await server.send('/openapi/v3/apis/example.com/v1')).json).toHaveProperty(
      ['components', 'schemas', ...size],
      { type: 'integer', nullable: true },
    );
  });

  it('reads a protobuf body, and refuses a cut one', async () => {
    const field = (n: number, ...parts: string[]): string =>
      String.fromCharCode(n * 8 + 2, parts.join('').length) + parts.join('');
    const port = field(1, '\x18\x50', field(4, '\x08\x01', field(3, 'http')));
    const service = field(
      2,
      field(1, field(1, 'binary'), field(8)),
      field(2, port, field(2, field(1, 'app'), field(2, 'web'))),
    );
    const body = `k8s\0${field(1, field(1, 'v1'), field(2, 'Service'))}${service}`;
    const options = { ...POST, headers: { 'content-type': 'application/vnd.kubernetes.protobuf' } };
    expect((await server.send(`${CORE}/services`, options, body)).json).toMatchObject({
      spec: { ports: [{ port: 80, targetPort: 'http' }], selector: { app: 'web' } },
    });
    expect((await server.send(`${CORE}/services`, options, body.slice(0, -3))).code).toBe(400);
  });

  it('compresses large responses, and counts requests', async () => {
    await server.post(
      `${CORE}/secrets`,
      `{metadata: {name: large}, stringData: {a: ${'x'.repeat(200_000)}}}`,
    );
    const { bytes } = await server.send(`${CORE}/secrets`, {
      headers: { 'accept-encoding': 'gzip' },
    });
    expect(JSON.parse(gunzipSync(bytes).toString())).toHaveProperty(
      'items.0.metadata.name',
      'large',
    );
    expect(String((await server.send('/metrics')).bytes)).toContain(
      'apiserver_request_total{code="200",group="",resource="secrets",verb="LIST"} 1\n',
    );
  });

  it('refuses a foreign Host, a large body, long headers, deep nesting and a half-sent body', async () => {
    const large = 'x'.repeat(3 * 1024 * 1024 + 1);
    expect((await server.send(MAPS, { headers: { host: 'other.test' } })).code).toBe(403);
    expect((await server.send(MAPS, POST, large)).code).toBe(413);
    expect(
      (await server.send(MAPS, { ...POST, headers: { 'transfer-encoding': 'chunked' } }, large))
        .code,
    ).toBe(413);
    expect(
      (await server.open(MAPS, { headers: { long: large.slice(0, 131_100) } })).statusCode,
    ).toBe(431);
    expect((await server.send(MAPS, POST, '['.repeat(100_000))).code).toBe(400);
    expect(
      (
        await server.send(
          `${MAPS}?timeout=1ms`,
          { ...POST, headers: { 'content-length': 100 } },
          '{',
        )
      ).code,
    ).toBe(504);
  });

  it('sends a change to 200 watchers while one does not read and one has vanished', async () => {
    const path = '/api/v1/namespaces/kube-public/secrets';
    const [stalled, vanished] = await Promise.all([1, 2].map(() => server.open(`${path}?watch=1`)));
    vanished!.destroy();
    const large = JSON.stringify({ metadata: { generateName: 'a' }, data: { a: 'A'.repeat(1e6) } });
    for (let i = 0; i < 8; i++) await server.send(path, POST, large);
    const watchers = await Promise.all(
      Array.from({ length: 200 }, () => server.open(`${path}?watch=1&labelSelector=new`)),
    );
    await server.post(path, 'metadata: {name: news, labels: {new: a}}');
    for (const watcher of watchers)
      expect(String(await once(watcher, 'data'))).toContain('"name":"news"');
    for (const watcher of [stalled!, ...watchers]) watcher.destroy();
  });

  it("opens the page's socket only with its origin and token", async () => {
    const { host, origin } = new URL(server.served.pageUrl);
    const { pageToken } = server.credentials;
    const first = (token: string, options: object) =>
      once(new WebSocket(`ws://${host}/live/${token}`, options), 'message');
    await expect(first('wrong', { origin })).rejects.toThrow('403');
    await expect(first(pageToken, { origin: 'http://other.test' })).rejects.toThrow('403');
    await expect(
      first(pageToken, { origin: 'http://other.test', headers: { host: 'other.test' } }),
    ).rejects.toThrow('403');
    expect(String(await first(pageToken, { origin }))).toMatch(/^\{"type":"frame".*default\/web/);
  });
});
