import { durationText, goDuration } from '../../go/duration.ts';
import { goQuote } from '../../go/goQuote.ts';
import { isIP } from '../../go/ip.ts';
import type { ProxyMode } from '../../api/ProxyMode.ts';
import { isKernelMode, isProxyMode, MODE_TRAITS, PROXY_MODES } from '../../api/ProxyMode.ts';

/** An invalid value. */
export interface Mistake {
  readonly key: string;
  readonly error: string;
}

/** Returns the value of a key, or its default. */
export type ValueOf = (key: string) => string;

const NOT_NEGATIVE = 'must be greater than or equal to 0';
const LINUX = 'KubeProxyLinuxConfiguration';

function mistake(key: string, field: string, value: string | number, why: string): Mistake {
  const shown = typeof value === 'string' ? goQuote(value) : value;
  return { key, error: `KubeProxyConfiguration.${field}: Invalid value: ${shown}: ${why}` };
}

function isCIDR(text: string): boolean {
  const [, ip = '', bits] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  return isIP(ip) && Number(bits) <= (ip.includes(':') ? 128 : 32);
}

/** Returns the address and port of a key, which may leave out the port. */
export function socketOf(text: string): readonly [string, string] | undefined {
  if (isIP(text)) return [text, ''];
  const [, six, four, port] = /^(?:\[(.*)\]|([^:]*)):([^:]+)$/.exec(text) ?? [];
  return port === undefined ? undefined : [six ?? four!, port];
}

function* socketMistakes(key: string, field: string, text: string): Generator<Mistake> {
  const socket = socketOf(text);
  if (!socket) return yield mistake(key, field, text, 'must be IP:port');
  const [ip, port] = socket;
  if (!isIP(ip)) yield mistake(key, field, ip, 'must be a valid IP');
  if (port !== '' && !(Number(port) >= 1 && Number(port) <= 65_535))
    yield mistake(key, field, port, 'must be a valid port');
  return undefined;
}

/** Returns the mode of a configuration; the default if it names none, or an unknown one. */
export function configuredMode(of: ValueOf): ProxyMode {
  return PROXY_MODES.find((mode) => mode === of('mode')) ?? 'iptables';
}

function* numberMistakes(of: ValueOf): Generator<Mistake> {
  const { tables } = MODE_TRAITS[configuredMode(of)];
  const conntrack = `${LINUX}.KubeProxyConntrackConfiguration`;
  const bit = `KubeProxy${tables.slice(0, 2).toUpperCase()}TablesConfiguration.MasqueradeBit`;
  const ranges = [
    [`${tables}.masqueradeBit`, bit, 0, 31],
    ['conntrack.maxPerCore', `${conntrack}.MaxPerCore`, 0, Infinity],
    ['conntrack.min', `${conntrack}.Min`, 0, Infinity],
    ['oomScoreAdj', `${LINUX}.OOMScoreAdj`, -1000, 1000],
  ] as const;
  for (const [key, field, min, max] of ranges) {
    const n = Number(of(key));
    const why = max === Infinity ? NOT_NEGATIVE : `must be within the range [${min}, ${max}]`;
    if (n < min || n > max) yield mistake(key, field, n, why);
  }
}

function* periodMistakes(of: ValueOf): Generator<Mistake> {
  const mode = configuredMode(of);
  // The file has no section for the userspace mode.
  const section = isKernelMode(mode) ? mode : 'iptables';
  const key = `${section}.minSyncPeriod`;
  const least = goDuration(of(key))!;
  if (least < 0) yield mistake(key, 'MinSyncPeriod', durationText(least), NOT_NEGATIVE);
  const why = 'must be greater than or equal to KubeProxyConfiguration.MinSyncPeriod';
  if (least > goDuration(of(`${section}.syncPeriod`))!)
    yield mistake(key, 'SyncPeriod', durationText(least), why);
}

function* rangeMistakes(of: ValueOf): Generator<Mistake> {
  const listOf = (key: string) => (of(key) === '' ? [] : of(key).split(','));
  const example = '(e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)';
  for (const [i, range] of listOf('nodePortAddresses').entries()) {
    if (range === 'primary' || isCIDR(range)) continue;
    yield mistake('nodePortAddresses', `NodePortAddresses[${i}]`, range, 'must be a valid CIDR');
  }
  if (of('detectLocalMode') !== 'ClusterCIDR') return;
  for (const [i, range] of listOf('clusterCIDR').entries()) {
    const field = `DetectLocalConfiguration.ClusterCIDRs[${i}]`;
    if (!isCIDR(range))
      yield mistake('clusterCIDR', field, range, `must be a valid CIDR block ${example}`);
  }
}

/** Returns the invalid values of a configuration. Models: pkg/proxy/apis/config/validation */
export function* proxyMistakes(of: ValueOf): Generator<Mistake> {
  const modes = 'must be iptables, ipvs, nftables or blank';
  const blank = '(blank means the best-available proxy [currently iptables])';
  yield* numberMistakes(of);
  if (of('mode') !== '' && !isProxyMode(of('mode')))
    yield mistake('mode', 'Mode.ProxyMode', of('mode'), `${modes} ${blank}`);
  yield* periodMistakes(of);
  const notIP = 'not a valid textual representation of an IP address';
  if (!isIP(of('bindAddress')))
    yield mistake('bindAddress', 'BindAddress', of('bindAddress'), notIP);
  yield* socketMistakes('healthzBindAddress', 'HealthzBindAddress', of('healthzBindAddress'));
  yield* socketMistakes('metricsBindAddress', 'MetricsBindAddress', of('metricsBindAddress'));
  yield* rangeMistakes(of);
  const known = ['ClusterCIDR', 'NodeCIDR', 'BridgeInterface', 'InterfaceNamePrefix', ''];
  const local = of('detectLocalMode');
  if (known.includes(local)) return;
  const supported = `supported values: ${known.map((k) => goQuote(k)).join(', ')}`;
  const error = `KubeProxyConfiguration.DetectLocalMode: Unsupported value: ${goQuote(local)}: ${supported}`;
  yield { key: 'detectLocalMode', error };
}
