import { once } from 'node:events';
import {
  appendFileSync,
  copyFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import type { ToPage, ToWorker } from '../../../protocol/messages.ts';
import { TestServer } from '../../../tooling/testing/TestServer.ts';
import { DataFile } from './cluster/DataFile.ts';
import { main } from './serve.ts';
import type { ServeOptions } from './startServer.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';

const PODS = '/api/v1/namespaces/default/pods';
const pod = (name: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: nginx}]}}`;
const home = mkdtempSync(join(tmpdir(), 'kubarium-'));

afterAll(() => rmSync(home, { recursive: true }));

async function start(options: Partial<ServeOptions>): Promise<TestServer> {
  const server = await TestServer.start({ home, ...options });
  onTestFinished(server.served.close);
  return server;
}

it('keeps no cookie or login of a proxied request in the data file, and every later write', async () => {
  const [data, killed] = [join(home, 'proxied'), join(home, 'proxied-killed')];
  const server = await start({ data, outsidePort: 0 });
  const headers = { Authorization: 'Bearer made-up', Cookie: 'id=made-up' };
  const sent = get(server.served.outsideUrl!, { path: 'http://worker-1:30080/shop', headers });
  await once(sent, 'response');
  expect(readFileSync(data, 'latin1')).toContain('"Cookie":"xxxxxxxxxx"');
  expect(readFileSync(data, 'latin1')).not.toContain('made-up');
  await server.post(PODS, pod('later'));
  copyFileSync(data, killed);
  const { apiServers } = new DataFile(killed).read(() => undefined)!.cluster;
  expect(apiServers[0]!.apiServer.env.get('pods', 'default', 'later')).toBeDefined();
});

it('continues a day later from the data file as a kill leaves it', async () => {
  const [data, killed] = [join(home, 'data'), join(home, 'killed')];
  const first = await start({ data });
  await first.post(PODS, pod('old'));
  await first.until(PODS, /"ready":true/);
  const { live } = first.served;
  const { body } = await live.request({ method: 'GET', path: `${PODS}/old` });
  copyFileSync(data, killed);
  appendFileSync(killed, '{"commands":[{"at"');
  expect(new DataFile(killed).read(() => undefined)?.cluster.sim.hash()).toBe(
    live.run.cluster.sim.hash(),
  );
  first.served.close();

  const { now } = Date;
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 86_400_000);
  const starting = start({ data: killed });
  // The server's certificate is dated tomorrow, so this part does not use HTTPS.
  const second = (await starting.finally(() => clock.mockRestore())).served.live;
  expect(second.env.now - live.env.now).toBeGreaterThan(80_000e6);
  await second.request({
    method: 'POST',
    path: PODS,
    headers: { 'content-type': 'application/yaml' },
    body: pod('new'),
  });
  second.run.cluster.sim.runUntil(second.env.now + 60e6);
  expect(second.env.get('pods', 'default', 'old')).toEqual(body);
  expect(second.env.get('pods', 'default', 'new')).toHaveProperty('status.phase', 'Running');
});

it('leaves a file alone that is foreign or in use', async () => {
  const data = join(home, 'notes');
  writeFileSync(data, 'my notes\n');
  await expect(start({ data })).rejects.toThrow('is not of format kubarium-data-1');
  writeFileSync(`${data}.lock`, String(process.ppid));
  await expect(start({ data })).rejects.toThrow(`is used by process ${process.ppid}`);
  expect(readFileSync(data, 'utf8')).toBe('my notes\n');
});

it('leaves Pods pending without a scheduler until a client binds them', async () => {
  const server = await start({ without: ['kube-scheduler'] });
  await server.post(PODS, pod('a'));
  const { sim } = server.served.live.run.cluster;
  sim.runUntil(sim.now + 60e6);
  expect((await server.send(`${PODS}/a`)).json).not.toHaveProperty('spec.nodeName');
  await server.post(`${PODS}/a/binding`, '{metadata: {name: a}, target: {name: worker-1}}');
  expect(await server.until(PODS, /"ready":true/)).toHaveProperty('spec.nodeName', 'worker-1');
});

it('forgets old versions of objects after many bytes of writes', async () => {
  const server = await start({});
  const { live } = server.served;
  const path = '/api/v1/namespaces/default/configmaps';
  const { json } = await server.post<KubeObject>(path, 'metadata: {name: a}');
  for (let i = 0; i < 140; i++) {
    const body = JSON.stringify({ metadata: { name: 'a' }, data: { a: String(i) } }).padEnd(
      500_000,
    );
    await live.request({ method: 'PUT', path: `${path}/a`, body });
  }
  const old = `${path}?resourceVersion=${json.metadata!.resourceVersion}`;
  expect((await server.send(`${old}&resourceVersionMatch=Exact`)).code).toBe(410);
  expect(await server.until(old, /./)).toHaveProperty('code', 410);
  expect(live.run.commands.length).toBeLessThan(20);
});

it('follows the pace Story of a page, answers while it is paused, and runs again when it closes', async () => {
  const server = await start({});
  const { host, origin } = new URL(server.served.pageUrl);
  const page = new WebSocket(`ws://${host}/live/${server.credentials.pageToken}`, { origin });
  const send = (m: ToWorker): void => page.send(JSON.stringify(m));
  page.on('message', (data: Buffer) => {
    const m = JSON.parse(data.toString()) as ToPage;
    if (m.type !== 'frame') return;
    for (const { n } of m.trace.slice(-1)) send({ type: 'shown', n });
    send({ type: 'drawn' });
    page.emit(m.running ? String(m.pace) : 'paused');
  });
  await once(page, 'open');
  send({ type: 'pace', pace: 'story' });
  await once(page, 'story');
  await server.post(PODS, pod('first'));
  await server.until(PODS, /"first".*"ready":true/);
  send({ type: 'pause' });
  await once(page, 'paused');
  expect((await server.post(PODS, pod('second'))).code).toBe(201);
  page.close();
  expect(await server.until(PODS, /"second".*"ready":true/)).toHaveProperty(
    'status.phase',
    'Running',
  );
});

it('names the file and line of a refused manifest', async () => {
  const manifests = [{ name: 'a.yaml', text: `${pod('a')}\n---\n${pod('Bad_Name')}` }];
  await expect(start({ manifests })).rejects.toThrow(/^a.yaml:3: .*Bad_Name/);
});

it('refuses wrong flags', async () => {
  await expect(main(['--speed', 'fast'])).rejects.toThrow('--speed must be a number');
  await expect(main(['--without', 'etcd'])).rejects.toThrow('not "etcd"');
});
