import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import type { HttpRequest } from './NetRequest.ts';

/** The values of curl's `--resolve` and `--connect-to`. */
export interface Detours {
  readonly resolve: readonly string[];
  readonly connectTo: readonly string[];
}

type Target = Pick<HttpRequest, 'host' | 'port' | 'address' | 'origin'>;

/** Returns where curl connects for the host and port of a URL. Throws `ToolError`. */
export function detour(url: Pick<Target, 'host' | 'port'>, detours?: Detours): Target {
  const { resolve = [], connectTo = [] } = detours ?? {};
  if ([...resolve, ...connectTo].some((entry) => entry.includes('[')))
    throw new NotModelled('IPv6 addresses');
  const bad = resolve.find((entry) => !/^-|^[^:]+:\d+:\d+(?:\.\d+){3}(?:,|$)/.test(entry));
  if (bad !== undefined)
    throw new ToolError(`(49) Couldn't parse CURLOPT_RESOLVE entry '${bad}'`, 49);
  const own = url.host.toLowerCase();
  const other = connectTo
    .map((entry) => entry.split(':'))
    .find(([h = '', p]) => (h === '' || h.toLowerCase() === own) && (!p || Number(p) === url.port));
  const [host, port] = [other?.[2] || url.host, Number(other?.[3]) || url.port];
  const entries = resolve.map((entry) => entry.toLowerCase().replace(/^\+/, '').split(/[:,]/));
  const addressOf = (name: string) =>
    entries.findLast(([h, p]) => h === name && Number(p) === port)?.[2];
  const address = addressOf(host.toLowerCase()) ?? addressOf('*') ?? '';
  return { host, port, address, ...(other && { origin: { host: url.host, port: url.port } }) };
}
