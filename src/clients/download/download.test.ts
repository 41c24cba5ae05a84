import type { ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sendDownload } from '../cli/network/sendDownload.ts';
import { Mirror, EXAMPLES } from '../../tooling/testing/Mirror.ts';
import { downloadBase, pathOnHost } from './addresses.ts';
import { fetchFile } from './fetchFile.ts';

describe('pathOnHost', () => {
  it.each([
    ['https://k8s.io/examples/pods/a.yaml', `${EXAMPLES}/pods/a.yaml`],
    ['http://kubernetes.io/examples/a.yaml#top', `${EXAMPLES}/a.yaml`],
    ['https://raw.githubusercontent.com/o/r/main/a.yaml?token=secret', '/o/r/main/a.yaml'],
    ['https://github.com/o/r/blob/v1/d/a.yaml?raw=true', '/o/r/v1/d/a.yaml'],
    ['https://www.GitHub.com/o/r/raw/refs/heads/main/a.yaml', '/o/r/refs/heads/main/a.yaml'],
  ])('maps %s', (address, path) => expect(pathOnHost(address)).toBe(path));

  it.each([
    'https://k8s.io/docs/a/b/c.yaml',
    'https://k8s.io/examples/',
    'https://k8s.io/examples/../a/b/c/d',
    'https://k8s.io.invalid/examples/a.yaml',
    'https://k8s.io:8443/examples/a.yaml',
    'https://user:word@raw.githubusercontent.com/o/r/main/a.yaml',
    'https://raw.githubusercontent.com/o/r/main/..%2f..%2fa',
    'https://raw.githubusercontent.com/o/r',
    'https://github.com/o/r/tree/main/d',
    'https://github.com/o/r/releases/download/v1/a.yaml',
    'ftp://k8s.io/examples/a.yaml',
    'a.yaml',
  ])('has no path for %s', (address) => expect(pathOnHost(address)).toBeUndefined());
});

it('reads the setting of the base, and refuses what would change the rest of a policy', () => {
  expect([undefined, '', 'off', 'http://m.invalid:81/raw/'].map(downloadBase)).toEqual([
    'https://raw.githubusercontent.com',
    'https://raw.githubusercontent.com',
    '',
    'http://m.invalid:81/raw',
  ]);
  for (const wrong of [
    'm.invalid',
    'https://m.invalid/;img-src',
    'https://*',
    'https://a:b@m.invalid',
  ])
    expect(() => downloadBase(wrong)).toThrow('KUBARIUM_DOWNLOAD_BASE must be "off" or an address');
});

describe.each([
  ['the page', undefined],
  ['the command line', sendDownload],
])('fetchFile in %s', (_, send) => {
  const zipped = (text: string) => (response: ServerResponse) =>
    void response.writeHead(200, { 'Content-Encoding': 'gzip' }).end(gzipSync(text));
  const other = new Mirror({ '/file': 'other' });
  const mirror = new Mirror({
    '/file': Uint8Array.of(0, 255),
    '/forbidden': (response) => void response.writeHead(403).end(),
    '/busy': (response) => void response.writeHead(429).end(),
    '/zipped': zipped('a'),
    '/bomb': zipped('x'.repeat(101)),
    '/short': (response) => void response.write('x', () => response.destroy()),
    '/moved': (response) => void response.writeHead(302, { location: `${otherBase}/file` }).end(),
    '/large': (response) => void response.write('x'.repeat(101)),
    '/stalled': (response) => void response.write('x'),
    '/cut': (response) => void response.destroy(),
  });
  let [base, otherBase] = ['', ''];
  beforeAll(async () => void ([base, otherBase] = [await mirror.start(), await other.start()]));
  afterAll(() => Promise.all([mirror.stop(), other.stop()]));

  it('sends one GET without credentials or referrer', async () => {
    expect([...(await fetchFile(base, '/file', undefined, { send }))]).toEqual([0, 255]);
    const { method, headers } = mirror.requests.at(-1)!;
    expect(method).toBe('GET');
    expect(Object.keys(headers).filter((name) => /cookie|auth|refer/.test(name))).toEqual([]);
  });

  it('decompresses a response', async () => {
    expect([...(await fetchFile(base, '/zipped', undefined, { send }))]).toEqual([97]);
  });

  it.each([
    ['/none', /has no file \/none \(status 404\)$/],
    ['/forbidden', /rejected the request \(status 403\)$/],
    ['/busy', /\(status 429\); wait a few minutes and try again$/],
    ['/bomb', /is larger than/],
    ['/short', /cannot be reached/],
    ['/moved', /redirect, which Kubarium does not follow\. Use the final URL instead$/],
    ['/large', /is larger than/],
    ['/cut', /cannot be reached/],
  ])('explains %s', async (path, message) => {
    const limits = { bytes: 100, ms: 60_000 };
    await expect(fetchFile(base, path, undefined, { limits, send })).rejects.toThrow(message);
    expect(other.requests).toEqual([]);
  });

  it('gives up on a body that does not end', async () => {
    const stalled = fetchFile(base, '/stalled', undefined, {
      limits: { bytes: 100, ms: 20 },
      send,
    });
    await expect(stalled).rejects.toThrow('took too long to send the file');
  });
});
