import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage, RequestOptions } from 'node:http';
import { request } from 'node:http';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import type { ConnectionOptions, TLSSocket } from 'node:tls';
import { connect } from 'node:tls';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { toPem } from '../../../../engine/api/certificates/placeholders.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { postAll } from '../../../../tooling/testing/networkWorld.ts';
import { TestServer } from '../../../../tooling/testing/TestServer.ts';
import type { KeyPair } from '../auth/certificates.ts';
import { createStandIn } from '../auth/certificates.ts';

const TEMPLATE = new URL('../../../../course/scenarios/templates/ingress.yaml', import.meta.url);
const DATES = { from: Date.UTC(2020, 0) * 1000, until: Date.UTC(2120, 0) * 1000 };

let server: TestServer;
let real: KeyPair;

function factsOf(host: string) {
  const subject = `/CN=${host}`;
  return { key: host, subject, issuer: subject, names: [`DNS:${host}`], isCA: true, ...DATES };
}

function site(name: string, { cert, key }: KeyPair): string {
  const host = `${name}.test`;
  const backend = '{service: {name: front, port: {number: 80}}}';
  const data = JSON.stringify({ 'tls.crt': cert, 'tls.key': key });
  return `---
{apiVersion: v1, kind: Secret, metadata: {name: ${name}}, stringData: ${data}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}}, spec: {
  ingressClassName: nginx, tls: [{hosts: [${host}], secretName: ${name}}],
  rules: [{host: ${host}, http: {paths: [{path: /, pathType: Prefix, backend: ${backend}}]}}]}}
`;
}

beforeAll(async () => {
  server = await TestServer.start({ outsidePort: 0, speed: 100 });
  real = await createStandIn(factsOf('real.test'));
  const cut = await createStandIn(factsOf('chain.test'));
  const half = `${cut.cert.split('\n', 3).join('\n')}\n-----END CERTIFICATE-----\n`;
  const facts = factsOf('placeholder.test');
  const placeholder = { cert: toPem('CERTIFICATE', facts), key: toPem('PRIVATE KEY', facts) };
  const { cluster } = server.served.live.run;
  postAll(
    cluster,
    readFileSync(TEMPLATE, 'utf8') +
      site('real', real) +
      site('placeholder', placeholder) +
      site('chain', { cert: `${cut.cert}\n${half}`, key: cut.key }),
  );
  cluster.sim.runUntil(cluster.sim.now + 40 * SECOND);
});

afterAll(() => server.stop());

async function send(options: RequestOptions, body?: string) {
  const sent = request(server.served.outsideUrl!, options).on('error', () => undefined);
  const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

async function tunnel(path: string): Promise<[IncomingMessage, Socket]> {
  const sent = request(server.served.outsideUrl!, { method: 'CONNECT', path }).end();
  return (await once(sent, 'connect')) as [IncomingMessage, Socket];
}

async function secure(target: string, options: ConnectionOptions): Promise<TLSSocket> {
  const [, socket] = await tunnel(target);
  const inside = connect({ socket, ...options });
  await once(inside, 'secureConnect');
  return inside;
}

const get = (host: string, path: string, connection = 'close'): string =>
  `GET ${path} HTTP/1.1\r\nHost: ${host}\r\nConnection: ${connection}\r\n\r\n`;

it('passes method, query, body and the headers that are not hop-by-hop, and adds only Via', async () => {
  const hop = {
    'Proxy-Authorization': 'secret',
    Connection: 'x-hop',
    'X-Hop': 'secret',
    TE: 'secret',
  };
  const headers = { Host: 'shop.example.com', 'X-A': ['1', '2'], ...hop };
  const { body, headers: answered } = await send(
    { method: 'PUT', path: 'http://shop.example.com/cart?a=1', headers },
    '안녕',
  );
  expect(body).toMatch(/^Hostname: cart-/);
  expect(body).toContain(
    'PUT /cart?a=1 HTTP/1.1\nHost: shop.example.com\nX-A: 1,2\nContent-Length: 6\nVia: 1.1 kubarium\n',
  );
  expect(answered.via).toBe('1.1 kubarium');
  expect(body).toMatch(/\n안녕$/);
  expect(body).not.toMatch(/secret|User-Agent/);
});

it('serves several requests in a tunnel, and many tunnels at once', async () => {
  const pages = Array.from({ length: 40 }, async () => {
    const [, socket] = await tunnel('shop.example.com:80');
    socket.write(get('shop.example.com', '/', 'keep-alive') + get('shop.example.com', '/cart'));
    return (await text(socket)).match(/(?<=Hostname: )\w+/g)?.join();
  });
  expect(new Set(await Promise.all(pages))).toEqual(new Set(['front,cart']));
});

it("answers TLS with a Secret's real key", async () => {
  const socket = await secure('real.test:443', { servername: 'real.test', ca: real.cert });
  socket.write(get('real.test', '/'));
  expect(await text(socket)).toContain('X-Forwarded-Proto: https');
});

it('serves a stand-in for a chain that OpenSSL refuses, and says so once', async () => {
  for (const path of ['/', '/again']) {
    const socket = await secure('chain.test:443', {
      servername: 'chain.test',
      rejectUnauthorized: false,
    });
    expect(socket.getPeerCertificate().subjectaltname).toBe('DNS:chain.test');
    socket.write(get('chain.test', path));
    expect(await text(socket)).toContain('200 OK');
  }
  expect((server.logged as string[]).splice(0)).toEqual([
    expect.stringMatching(/Secret default\/chain\. OpenSSL refuses it: \w/),
  ]);
});

it('makes a real certificate for a placeholder, chosen by SNI', async () => {
  const shown = async (servername: string) => {
    const socket = await secure('real.test:443', { servername, rejectUnauthorized: false });
    const { subjectaltname, valid_to: until } = socket.getPeerCertificate();
    socket.destroy();
    return `${subjectaltname} ${until}`;
  };
  expect(await shown('placeholder.test')).toBe('DNS:placeholder.test Jan  1 00:00:00 2120 GMT');
  expect(await shown('')).toMatch(/^DNS:ingress.local /);
  await expect(secure('real.test:80', {})).rejects.toThrow('wrong version number');
});

it.each([
  ['/', 400, 'is an HTTP proxy, not a web server'],
  ['//shop.example.com/', 400, 'is an HTTP proxy, not a web server'],
  ['http://shop.example.com:0/', 400, 'must be a host and a port'],
  ['http://other.test/', 502, 'real names are not resolved'],
  ['http://worker-1:81/', 502, 'refused the connection'],
  ['http://203.0.113.99/', 504, 'accepted no connection within 5 s'],
])('explains why %s gets no response', async (path, status, reason) => {
  expect(await send({ path })).toMatchObject({ status, body: expect.stringContaining(reason) });
});

it('refuses its own address, a closed port, an upgrade and a large body', async () => {
  const own = await send({ path: `${server.served.outsideUrl}/` });
  expect(own.headers['proxy-status']).toBe('kubarium; error=destination_ip_prohibited');
  const [refused, socket] = await tunnel('worker-1:81');
  socket.destroy();
  expect(refused.statusCode).toBe(502);
  const path = 'http://shop.example.com/';
  expect((await send({ path, headers: { Upgrade: 'websocket' } })).status).toBe(501);
  const headers = { 'Content-Length': 4 << 20 };
  expect((await send({ path, method: 'POST', headers, agent: false })).status).toBe(413);
});
