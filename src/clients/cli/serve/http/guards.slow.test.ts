import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { connect } from 'node:tls';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { TestServer } from '../../../../tooling/testing/TestServer.ts';
import { Authenticator } from '../auth/Authenticator.ts';
import { createServerCertificate } from '../auth/certificates.ts';
import { ApiEndpoint } from './ApiEndpoint.ts';
import { text } from 'node:stream/consumers';

const CORE = '/api/v1/namespaces/default';
const MAPS = `${CORE}/configmaps`;
const POST = { method: 'POST' };

let server: TestServer;

beforeAll(async () => {
  server = await TestServer.start();
  return () => server.stop();
}, 120_000);

it('refuses a foreign Host, a large body, long headers, deep nesting and a half-sent body', async () => {
  const large = 'x'.repeat(3 * 1024 * 1024 + 1);
  expect((await server.send(MAPS, { headers: { host: 'other.test' } })).code).toBe(403);
  expect((await server.send(MAPS, POST, large)).code).toBe(413);
  expect(
    (await server.send(MAPS, { ...POST, headers: { 'transfer-encoding': 'chunked' } }, large)).code,
  ).toBe(413);
  expect((await server.open(MAPS, { headers: { long: large.slice(0, 131_100) } })).statusCode).toBe(
    431,
  );
  expect((await server.send(MAPS, POST, '['.repeat(100_000))).code).toBe(400);
  expect(
    (await server.send(`${MAPS}?timeout=1ms`, { ...POST, headers: { 'content-length': 100 } }, '{'))
      .code,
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
  expect(String(await first(pageToken, { origin }))).toMatch(
    /^\{"type":"frame".*kube-system\/coredns/,
  );
});

it('refuses a path that is longer than any valid one', async () => {
  expect((await server.send(`${MAPS}/${'a'.repeat(3000)}`)).code).toBe(414);
  expect((await server.send(`${MAPS}?labelSelector=${'a,'.repeat(3000)}a`)).code).toBe(200);
});

it('closes connections without a response when their headers are absent or incomplete at the timeout', async () => {
  const { credentials, served } = server;
  const ca = credentials.authority.cert;
  const tls = { ...(await createServerCertificate(credentials.authority)), ca };
  const api = new ApiEndpoint(served.live, new Authenticator(credentials, []), tls, (line) =>
    expect.fail(line),
  ).server;
  expect(api.headersTimeout).toBe(32_000);
  // Fake timers do not reach the clock of Node's HTTP parser. No other timeout may end the connections.
  Object.assign(api, { headersTimeout: 1, requestTimeout: 0, connectionsCheckingInterval: 20 });
  await once(api.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void api.close());
  for (const sent of ['', 'GET /version HTTP/1.1\r\nHost: local']) {
    const socket = connect((api.address() as AddressInfo).port, '127.0.0.1', { ca });
    const closed = new Promise((done) => socket.on('error', () => undefined).on('close', done));
    let received = '';
    socket.on('data', (chunk) => (received += String(chunk))).write(sent);
    expect((await once(api, 'clientError'))[0]).toHaveProperty('code', 'ERR_HTTP_REQUEST_TIMEOUT');
    await closed;
    expect(received).toBe('');
  }
});

it('reads a large request that arrives before the previous response has been sent', async () => {
  const { authority, adminToken } = server.credentials;
  const body = JSON.stringify({ metadata: { generateName: 'a' }, data: { a: 'a'.repeat(1e6) } });
  for (let i = 0; i < 8; i++) await server.send(MAPS, POST, body);
  const socket = connect(Number(new URL(server.served.apiUrl).port), '127.0.0.1', {
    ca: authority.cert,
  });
  const head = `${MAPS} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer ${adminToken}\r\n`;
  socket.write(`GET ${head}\r\n`);
  await once(socket, 'readable');
  socket.write(`POST ${head}Connection: close\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
  expect((await text(socket)).match(/HTTP\/1.1 \d+/g)).toEqual(['HTTP/1.1 200', 'HTTP/1.1 201']);
});
