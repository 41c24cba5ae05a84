import type { Kubeconfig } from '../../../engine/api/kubeconfig/loadKubeconfig.ts';
import { containsCIDR } from '../../../engine/go/ip.ts';
import { SOCKS_SERVER } from '../client/LocalPorts.ts';
import type { Env } from './Command.ts';

/** Returns the proxy that the environment names for a server, or ''. Models: x/net/http/httpproxy */
function proxyFor({ host, port, isHttps }: Kubeconfig, variables: Env['variables'] = {}): string {
  if (!isHttps || /^(?:localhost$|127\.)/.test(host)) return '';
  const direct = (variables['NO_PROXY'] || variables['no_proxy'] || '').split(/ *, */);
  const isDirect = direct.some(
    (entry) =>
      ['*', host, `${host}:${port}`].includes(entry) ||
      (entry.includes('/') && containsCIDR(entry, `${host}/32`)),
  );
  return isDirect ? '' : variables['HTTPS_PROXY'] || variables['https_proxy'] || '';
}

/** Returns Go's error when the proxy of a cluster or the environment is on localhost and `ssh -D` does not serve it. */
export async function proxyError(
  env: Env,
  config: Kubeconfig,
  proxyUrl: string,
): Promise<string | undefined> {
  const proxy = proxyUrl || proxyFor(config, env.variables);
  const port = /^socks5h?:\/\/(?:localhost|127\.0\.0\.1):(\d+)\/?$/.exec(proxy)?.[1];
  if (!port) {
    if (proxy)
      env.err(
        'note: not modelled: proxies other than "ssh -D". kubectl ignores this proxy and connects directly\n',
      );
    return undefined;
  }
  await env.ports?.started();
  if (env.ports?.serverAt(Number(port)) === SOCKS_SERVER) return undefined;
  return `proxyconnect tcp: dial tcp 127.0.0.1:${port}: connect: connection refused`;
}
