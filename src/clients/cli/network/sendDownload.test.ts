import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { loopbackOnly } from '../../../tooling/testing/loopbackOnly.ts';
import { Mirror } from '../../../tooling/testing/Mirror.ts';
import { MockProxy } from '../../../tooling/testing/MockProxy.ts';
import { downloadFlag } from '../downloadFlag.ts';

loopbackOnly();

const mirror = new Mirror({ '/raw/file': 'content' });
let base = '';
beforeAll(async () => void (base = await mirror.start()));
afterAll(() => mirror.stop());

async function useProxy(variable: string, protocol: 'http' | 'socks5' = 'http') {
  const proxy = new MockProxy(protocol, base);
  onTestFinished(() => proxy.stop());
  vi.stubEnv(variable, (await proxy.start()).replace('//', '//jane:p%40ss@'));
  return proxy;
}

const download = async (from: string): Promise<string> =>
  String(Buffer.from(await downloadFlag(true, `${from}/raw`)('/file')));

it.each([
  ['HTTP_PROXY', 'http', 'GET http://mirror.test/raw/file jane:p@ss'],
  ['http_proxy', 'socks5', 'SOCKS mirror.test:80 jane:p@ss'],
] as const)('downloads through %s with %s', async (variable, protocol, request) => {
  const proxy = await useProxy(variable, protocol);
  expect(await download('http://mirror.test')).toBe('content');
  expect(proxy.requests).toEqual([request]);
  expect(mirror.requests.at(-1)!.headers.host).toBe('mirror.test');
});

it('uses no proxy for loopback, or for a host in NO_PROXY', async () => {
  const proxy = await useProxy('HTTP_PROXY');
  expect(await download(base)).toBe('content');
  vi.stubEnv('NO_PROXY', 'mirror.test');
  await expect(download('http://mirror.test')).rejects.toThrow('Check your internet connection');
  expect(proxy.requests).toEqual([]);
});

it.each([
  ['HTTPS_PROXY', 'https', 'CONNECT mirror.test:443 jane:p@ss'],
  ['HTTP_PROXY', 'http', 'GET http://mirror.test/raw/file jane:p@ss'],
])(
  'names the proxy of %s that refuses, without its password',
  async (variable, scheme, request) => {
    const proxy = await useProxy(variable);
    proxy.refusal = 407;
    await expect(download(`${scheme}://mirror.test`)).rejects.toThrow(
      /^mirror\.test cannot be reached through the proxy http:\/\/127\.0\.0\.1:\d+: 407 /,
    );
    expect(proxy.requests).toEqual([request]);
  },
);
