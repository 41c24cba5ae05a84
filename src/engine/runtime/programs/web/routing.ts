import ipaddr from 'ipaddr.js';
import { compileRegex } from '../../../shell/text/Regex.ts';
import type { Socket } from '../../images/Image.ts';
import { socketOf } from '../common.ts';
import type { Directive } from './WebConfig.ts';
import { named } from './WebConfig.ts';

/** The groups of a match; `$1` is at index 1. */
export type Captures = readonly (string | undefined)[];

/** Matches a regular expression; `(?i)` at its start ignores case. */
export function capturesOf(
  pattern: string,
  subject: string,
  ignoreCase = false,
): Captures | undefined {
  const source = pattern.replace(/^\(\?i\)/, '');
  return compileRegex(source, 'perl', ignoreCase || source !== pattern).exec(subject)?.groups;
}

/** Returns the sockets of a `server` block. */
export function socketsOfSite({ block }: Directive): readonly Socket[] {
  const sockets = named(block, 'listen').map(({ args }): Socket => {
    const socket = socketOf(args[0]) ?? socketOf(`${args[0]}:80`)!;
    return args.includes('ssl') ? { ...socket, protocol: 'tls' } : socket;
  });
  return sockets.length > 0 ? sockets : [{ port: 80 }];
}

function matchesWildcard(name: string, host: string): boolean {
  if (name.startsWith('~')) return capturesOf(name.slice(1), host) !== undefined;
  if (name.startsWith('*.')) return host.endsWith(name.slice(1));
  if (name.endsWith('.*')) return host.startsWith(name.slice(0, -1));
  return name.startsWith('.') && `.${host}`.endsWith(name);
}

/** Derived: the block of each configuration's last request. */
const lastSites = new WeakMap<object, { port: number; host: string; site: Directive }>();

/** Selects the `server` block of a request: by port, then by name, else the default one. */
export function findSite(http: readonly Directive[], port: number, host: string): Directive {
  const last = lastSites.get(http);
  if (last?.port === port && last.host === host) return last.site;
  const site = siteFor(http, port, host);
  lastSites.set(http, { port, host, site });
  return site;
}

function siteFor(http: readonly Directive[], port: number, host: string): Directive {
  const all = named(http, 'server');
  const sites = all.filter((site) => socketsOfSite(site).some((socket) => socket.port === port));
  const having = (name: string, test: (arg: string) => boolean): Directive | undefined =>
    sites.find((site) => named(site.block, name).some((d) => d.args.some(test)));
  return (
    having('server_name', (name) => name.toLowerCase() === host) ??
    having('server_name', (name) => matchesWildcard(name, host)) ??
    having('listen', (option) => option.startsWith('default')) ??
    sites[0] ??
    all[0]!
  );
}

/** Splits the arguments of `location` into its modifier and its path or pattern. */
export function locationParts({ args }: Directive): readonly [modifier: string, path: string] {
  const [, modifier = '', path = ''] = /^(=|\^~|~\*?)? ?(.*)$/s.exec(args.join(' '))!;
  return [modifier, path];
}

/**
 * Returns the `location` blocks of a URI, the innermost first: an exact one, else the first
 * matching expression, else the longest prefix. Models: ngx_http_core_find_location
 */
export function findLocations(
  parent: Directive,
  uri: string,
): { readonly blocks: readonly Directive[]; readonly captures?: Captures } {
  const all = named(parent.block, 'location').map((d) => [d, ...locationParts(d)] as const);
  const exact = all.find(
    ([, modifier, path]) => (modifier === '=' || uri[0] === '@') && path === uri,
  );
  if (exact) return { blocks: [exact[0]] };
  const [longest] = all
    .filter(([, modifier, path]) => (modifier === '' || modifier === '^~') && uri.startsWith(path))
    .sort((a, b) => b[2].length - a[2].length);
  const inner = longest && findLocations(longest[0], uri);
  for (const [d, modifier, pattern] of inner?.captures || longest?.[1] === '^~' ? [] : all) {
    const captures = modifier.startsWith('~') && capturesOf(pattern, uri, modifier === '~*');
    if (captures) return { blocks: [d], captures };
  }
  return inner ? { ...inner, blocks: [...inner.blocks, longest[0]] } : { blocks: [] };
}

/** Returns whether the first matching rule among `allow` and `deny` refuses a client. */
export function isDenied(rules: readonly Directive[], client: string): boolean {
  const { IPv4 } = ipaddr;
  const applies = ({ args: [range = ''] }: Directive): boolean =>
    range === 'all' ||
    range === client ||
    (IPv4.isValidCIDR(range) &&
      IPv4.isValid(client) &&
      IPv4.parse(client).match(IPv4.parseCIDR(range)));
  return rules.find(applies)?.name === 'deny';
}
