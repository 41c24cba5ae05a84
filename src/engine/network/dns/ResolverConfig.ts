import { memoize } from '../../sim/memoize.ts';
import { withoutDot } from './Dns.ts';

/** A process's resolver settings from `/etc/resolv.conf` and `/etc/hosts`. */
export interface ResolverConfig {
  readonly nameservers: readonly string[];
  readonly search: readonly string[];
  readonly ndots: number;
  /** Seconds to wait for a name server, and rounds through all of them. */
  readonly timeout?: number;
  readonly attempts?: number;
  /** Names of `/etc/hosts`. */
  readonly hosts: Readonly<Record<string, string>>;
}

/** A name as a program was given it, and the settings that turn it into queries. */
export interface NameSearch extends Pick<ResolverConfig, 'search' | 'ndots'> {
  readonly name: string;
}

/** Returns the words of each line of `/etc/resolv.conf` or `/etc/hosts`, without comments. */
export function configLines(text: string): readonly (readonly string[])[] {
  return text
    .split('\n')
    .map((l) => l.replace(/#.*/, '').trim())
    .filter((l) => l !== '')
    .map((l) => l.split(/\s+/));
}

function settingsIn(resolvConf: string): Omit<ResolverConfig, 'hosts'> {
  const all = configLines(resolvConf);
  const of = (key: string): readonly string[] =>
    all.filter(([k]) => k === key).flatMap(([, ...v]) => v);
  const option = (name: string, usual: number, max: number): number => {
    const given = of('options').findLast((o) => o.startsWith(`${name}:`));
    return given ? Math.min(max, Number.parseInt(given.slice(name.length + 1)) || 0) : usual;
  };
  return {
    nameservers: of('nameserver').slice(0, 3),
    search: all.findLast(([k]) => k === 'search' || k === 'domain')?.slice(1) ?? [],
    ndots: option('ndots', 1, 15),
    timeout: Math.max(1, option('timeout', 5, 30)),
    attempts: Math.max(1, option('attempts', 2, 5)),
  };
}

function hostsOf(hostsFile: string): ResolverConfig['hosts'] {
  const hosts: Record<string, string> = {};
  for (const [ip = '', ...names] of configLines(hostsFile)) {
    if (ip.includes(':')) continue;
    for (const n of names) hosts[n] ??= ip;
  }
  return hosts;
}

const configOf = memoize((resolvConf) => {
  const settings = settingsIn(resolvConf);
  return memoize((hostsFile): ResolverConfig => ({ ...settings, hosts: hostsOf(hostsFile) }));
});

/** Parses `/etc/resolv.conf` and `/etc/hosts`. Models: resolv.conf(5), hosts(5) */
export function resolverConfig(resolvConf: string, hostsFile: string): ResolverConfig {
  return configOf(resolvConf)(hostsFile);
}

/** Returns the full names to query, in order. Models: resolv.conf(5) ndots, search */
export function candidates(name: string, c: Omit<NameSearch, 'name'>): readonly string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const dots = name.split('.').length - 1;
  const searched = c.search.map((s) => withoutDot(`${name}.${s === '.' ? '' : s}`));
  return dots >= c.ndots ? [name, ...searched] : [...searched, name];
}
