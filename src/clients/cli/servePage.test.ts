import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingHttpHeaders, Server } from 'node:http';
import { request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { pagePolicy } from './csp.ts';
import { listen } from './listen.ts';
import { openCommand } from './openBrowser.ts';
import { servePage } from './servePage.ts';

interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

let folder = '';
let server: Server;

const portOf = (s: Pick<Server, 'address'>): number => (s.address() as AddressInfo).port;

/** Sends the path as it is written: `fetch` would correct it. */
function get(path: string, headers: Record<string, string> = {}, method = 'GET'): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', port: portOf(server), path, method, headers };
    request(options, (r) => {
      const parts: Buffer[] = [];
      r.on('data', (d: Buffer) => parts.push(d));
      r.on('end', () =>
        resolve({
          status: r.statusCode!,
          headers: r.headers,
          text: Buffer.concat(parts).toString(),
        }),
      );
    })
      .on('error', reject)
      .end();
  });
}

beforeAll(async () => {
  folder = join(mkdtempSync(join(tmpdir(), 'kubarium-')), '내 문서');
  mkdirSync(join(folder, 'assets'), { recursive: true });
  writeFileSync(join(folder, 'index.html'), '<p>page</p>');
  writeFileSync(join(folder, 'assets/main-abc.js'), 'export {}');
  server = await servePage(folder, 0);
});

afterAll(() => {
  server.close();
  rmSync(join(folder, '..'), { recursive: true });
});

describe('the server', () => {
  it('answers the page and its files with their types and the policy', async () => {
    const page = await get('/?lang=ko');
    expect(page).toMatchObject({ status: 200, text: '<p>page</p>' });
    expect(page.headers['content-type']).toBe('text/html; charset=utf-8');
    expect(page.headers['content-security-policy']).toContain("frame-ancestors 'none'");
    expect((await get('/?embed=canvas')).headers['content-security-policy']).not.toContain('frame');
    expect((await get('/assets/main-abc.js')).headers['content-type']).toContain('text/javascript');
  });

  it.each(['//', '//host/x', '/%', '/%c3%28', 'x', '*'])('answers 400 to %s', async (path) => {
    expect((await get(path)).status).toBe(400);
    expect((await get('/')).status).toBe(200);
  });

  it.each(['/nothing', '/assets', '/../package.json', '/%2e%2e/x', '/a%00b'])(
    'answers 404 to %s',
    async (path) => {
      expect((await get(path)).status).toBe(404);
    },
  );

  it('answers 405 to what changes something', async () => {
    expect((await get('/', {}, 'POST')).status).toBe(405);
  });

  it('answers 304 while a file is the same', async () => {
    const { etag = '', ...headers } = (await get('/')).headers;
    expect(headers['cache-control']).toBe('no-cache');
    expect(await get('/', { 'if-none-match': etag })).toMatchObject({ status: 304, text: '' });
    writeFileSync(join(folder, 'index.html'), '<p>another page</p>');
    const changed = await get('/', { 'if-none-match': etag });
    expect(changed).toMatchObject({ status: 200, text: '<p>another page</p>' });
  });

  it('lets files with a hash in their names be kept for good', async () => {
    const { headers } = await get('/assets/main-abc.js');
    expect(headers['cache-control']).toContain('immutable');
  });
});

describe('the port', () => {
  it('is the next free one when the usual one is busy', async () => {
    const busy = portOf(server);
    const next = await listen(folder, undefined, busy);
    next.server.close();
    expect(next.busy).toBe(busy);
    expect(next.port).toBeGreaterThan(busy);
  });

  it('is refused when it was asked for and is busy', async () => {
    const busy = portOf(server);
    await expect(listen(folder, busy)).rejects.toThrow(`port ${busy} is busy`);
  });
});

it('opens the browser with the program of each system', () => {
  const address = 'http://127.0.0.1:4173/';
  expect(openCommand('linux', address)).toEqual(['xdg-open', address]);
  expect(openCommand('darwin', address)).toEqual(['open', address]);
  expect(openCommand('win32', address)).toEqual(['cmd', '/c', 'start', '""', address]);
});

it.each([
  ['', "connect-src 'self';"],
  ['https://mirror.invalid/raw', "connect-src 'self' https://mirror.invalid/raw/;"],
])('allows the downloads from "%s" that a page was built with', async (base, expected) => {
  const content = pagePolicy(base).replaceAll("'", '&#39;');
  writeFileSync(join(folder, 'built.html'), `<meta content="${content}">`);
  expect((await get('/built.html')).headers['content-security-policy']).toContain(expected);
});
