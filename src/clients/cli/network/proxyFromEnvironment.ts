import { domainToASCII } from 'node:url';
import ipaddr from 'ipaddr.js';
import { isIP } from '../../../engine/go/ip.ts';
import { endpointOf } from './endpointOf.ts';
import { parseProxyUrl } from './parseProxyUrl.ts';

function variable(environment: NodeJS.ProcessEnv, name: string): string {
  return environment[name] || environment[name.toLowerCase()] || '';
}

function isInRange(host: string, network: string, prefixLength?: number): boolean {
  if (!isIP(host) || !isIP(network)) return false;
  const [address, base] = [ipaddr.process(host), ipaddr.process(network)];
  const bits = base.kind() === 'ipv4' ? 32 : 128;
  const length = prefixLength ?? bits;
  return address.kind() === base.kind() && length <= bits && address.match(base, length);
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || isInRange(host, '127.0.0.0', 8) || isInRange(host, '::1');
}

/** Returns whether one entry of `NO_PROXY` covers a URL. */
function excludes(entry: string, url: URL): boolean {
  if (entry === '*') return true;
  const { host, port } = endpointOf(url);
  const [, network, prefixLength] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (network) return isInRange(host, network, Number(prefixLength));
  const [, name = entry, onlyPort] =
    /^\[(.+)\]:(\d*)$/.exec(entry) ?? /^([^:]*):(\d*)$/.exec(entry) ?? [];
  if (onlyPort && onlyPort !== String(port)) return false;
  if (isIP(name) || isIP(host)) return isInRange(host, name);
  const domain = domainToASCII(name.replace(/^\*?\./, ''));
  const coversOnlySubdomains = /^\*?\./.test(name);
  return (
    domain !== '' && (host.endsWith(`.${domain}`) || (host === domain && !coversOnlySubdomains))
  );
}

/**
 * Returns the proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` choose for a URL, or undefined
 * for a direct connection. Models: net/http ProxyFromEnvironment
 */
export function proxyFromEnvironment(url: URL, environment = process.env): URL | undefined {
  const setting = variable(environment, url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  if (setting === '' || isLoopback(endpointOf(url).host)) return undefined;
  const entries = variable(environment, 'NO_PROXY').toLowerCase().split(',');
  if (entries.some((entry) => excludes(entry.trim(), url))) return undefined;
  return parseProxyUrl(/^\s*[a-z\d]+:\/\//i.test(setting) ? setting : `http://${setting}`);
}
