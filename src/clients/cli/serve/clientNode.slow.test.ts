import * as k8s from '@kubernetes/client-node';
import { once } from 'node:events';
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { TestServer } from '../../../tooling/testing/TestServer.ts';
import { readBuffered } from './http/readBuffered.ts';

const CORE = '/api/v1/namespaces/default';
const MAPS = `${CORE}/configmaps`;
const namespace = 'default';
const config = new k8s.KubeConfig();

let server: TestServer;

beforeAll(async () => {
  const web =
    '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}';
  server = await TestServer.start({ manifests: [{ name: 'web.yaml', text: web }] });
  config.loadFromFile(server.served.kubeconfig);
  await server.until(`${CORE}/pods`, /"ready":true/);
  return () => server.stop();
}, 120_000);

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
  return { status, stdout: readBuffered(stdout), stderr: String(readBuffered(stderr)) };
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
  expect(String(readBuffered(output))).toMatch(/^HTTP\/1.1 200 OK[^]*Welcome to nginx/);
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
