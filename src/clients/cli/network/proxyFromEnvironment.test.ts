import { expect, it } from 'vitest';
import { proxyFromEnvironment } from './proxyFromEnvironment.ts';

const chosen = (url: string, environment: NodeJS.ProcessEnv) =>
  proxyFromEnvironment(new URL(url), environment)?.href;

it.each<[string, NodeJS.ProcessEnv, string | undefined]>([
  ['https', { HTTPS_PROXY: 'http://a:1', HTTP_PROXY: 'http://b:1' }, 'http://a:1/'],
  ['http', { HTTPS_PROXY: 'http://a:1', HTTP_PROXY: 'http://b:1' }, 'http://b:1/'],
  ['https', { HTTP_PROXY: 'http://b:1', ALL_PROXY: 'http://c:1' }, undefined],
  ['http', { HTTPS_PROXY: 'http://a:1' }, undefined],
  ['https', { HTTPS_PROXY: 'http://a:1', https_proxy: 'http://b:1' }, 'http://a:1/'],
  ['https', { HTTPS_PROXY: '', https_proxy: 'http://b:1' }, 'http://b:1/'],
  ['http', { http_proxy: 'proxy:3128' }, 'http://proxy:3128/'],
  ['https', { https_proxy: 'user:word@10.0.0.1:3128' }, 'http://user:word@10.0.0.1:3128/'],
  ['https', { HTTPS_PROXY: 'socks5://a:1080' }, 'socks5://a:1080'],
  ['https', { HTTPS_PROXY: 'not a proxy' }, undefined],
  ['https', { HTTPS_PROXY: 'a:1', no_proxy: 'api.test' }, undefined],
  ['https', { HTTPS_PROXY: 'a:1', NO_PROXY: 'other.test', no_proxy: 'api.test' }, 'http://a:1/'],
])('chooses the proxy for %s from %j', (scheme, environment, proxy) => {
  expect(chosen(`${scheme}://api.test`, environment)).toBe(proxy);
});

it.each([
  ['localhost:6443', '', 'direct'],
  ['127.8.9.10', '', 'direct'],
  ['[::1]:6443', '', 'direct'],
  ['[::ffff:127.0.0.1]', '', 'direct'],
  ['app.localhost', '', 'proxy'],
  ['128.0.0.1', ',,', 'proxy'],
  ['api.test.', '', 'proxy'],
  ['api.test', 'a, *', 'direct'],
  ['api.test', 'other.test, API.Test ', 'direct'],
  ['api.test', 'other.test api.test', 'proxy'],
  ['eu.api.test', 'api.test', 'direct'],
  ['myapi.test', 'api.test', 'proxy'],
  ['api.test', '.api.test', 'proxy'],
  ['eu.api.test', '.api.test', 'direct'],
  ['api.test', '*.api.test', 'proxy'],
  ['eu.api.test', '*.api.test', 'direct'],
  ['api.test', 'api.*', 'proxy'],
  ['api.test', 'api.test:443', 'direct'],
  ['api.test:6443', 'api.test:443', 'proxy'],
  ['api.test', ':443', 'proxy'],
  ['서버.test', '서버.test', 'direct'],
  ['10.1.2.3:6443', '10.1.2.3', 'direct'],
  ['10.1.2.3:6443', '10.1.2.3:443', 'proxy'],
  ['10.1.2.3', '2.3', 'proxy'],
  ['10.1.2.3', '10.1.*', 'proxy'],
  ['192.168.49.2:8443', '192.168.49.0/24', 'direct'],
  ['192.168.50.2:8443', '192.168.49.0/24', 'proxy'],
  ['10.0.0.0', '10.0.0.0/33', 'proxy'],
  ['api.test', '0.0.0.0/0', 'proxy'],
  ['[fd00::1]', 'fd00:0::1', 'direct'],
  ['[fd00::1]:6443', '[fd00::1]:6443', 'direct'],
  ['[fd00::1]', '[fd00::1]:6443', 'proxy'],
  ['[fd00::1]', '10.0.0.0/8,fd00::/8', 'direct'],
])('reaches %s with NO_PROXY="%s": %s', (host, excluded, way) => {
  const proxy = chosen(`https://${host}`, { HTTPS_PROXY: 'proxy:1', NO_PROXY: excluded });
  expect(proxy === undefined ? 'direct' : 'proxy').toBe(way);
});

it.each(['12/ab', '12#ab', '12?ab', 'a\\b', '/a', 'a@b/c', 'a://b', 'a b:c', '비밀#'])(
  'takes %s as a password, although it is not escaped',
  (password) => {
    for (const scheme of ['', 'http://', 'SOCKS5://']) {
      const HTTPS_PROXY = `${scheme}corp\\jane:${password}@proxy:3128/`;
      const proxy = proxyFromEnvironment(new URL('https://api.test'), { HTTPS_PROXY })!;
      const parts = [proxy.username, proxy.password, proxy.host].map(decodeURIComponent);
      expect(parts).toEqual(['corp\\jane', password, 'proxy:3128']);
    }
  },
);
