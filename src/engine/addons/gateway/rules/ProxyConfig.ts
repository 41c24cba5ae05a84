import type { ServedCertificate } from '../../../api/certificates/Certificate.ts';
import type { HTTPRoute } from '../../../api/gateway/fields.ts';
import { keyOfObject } from '../../../client/Informer.ts';
import type { PMap } from '../../../sim/PMap.ts';
import type { Upstream } from '../../ingress/upstreams.ts';
import type { Attachment } from './attachments.ts';
import type { CheckedGateway } from './checkGateway.ts';
import type { CompiledRule } from './compileRules.ts';
import { patternsOf } from './hostnames.ts';
import type { Candidate, RoutedRequest } from './matching.ts';
import { candidatesOf, mismatchOf, rankOf } from './matching.ts';

/** The longest path that a match can have. */
const PATH_MAX = 1024;

/** A listener that serves. */
export interface ProxyListener {
  readonly name: string;
  readonly port: number;
  /** '' for all names. */
  readonly hostname: string;
  /** Empty for plain HTTP. */
  readonly certificates: readonly ServedCertificate[];
}

/** The ready endpoints of a Service, by its port. */
export type ServiceEndpoints = Readonly<Record<number, readonly Upstream[]>>;

type Value = readonly ProxyListener[] | readonly CompiledRule[] | Candidate | ServiceEndpoints;

/** The configuration of the proxies, in entries that change one by one. */
export type ConfigEntries = PMap<string, Value>;

/** An entry; without a value, its removal. */
export interface ConfigChange {
  readonly key: string;
  readonly value?: Value;
}

export const gatewayKey = (gateway: string): string => `gateway ${gateway}`;
export const routeKey = (route: string): string => `route ${route}`;
export const serviceKey = (service: string): string => `service ${service}`;

const listenerPrefix = (gateway: string, listener: string): string =>
  `match ${gateway} ${listener} `;

const pathPart = (isExact: boolean, path: string): string => `${isExact ? '=' : '^'}${path} `;

const valuePart = (of: 'header' | 'query', name: string, value: string): string =>
  `${JSON.stringify([of, name, value])} `;

/** A candidate is filed under its host name, its path and its first header or parameter. */
function candidateKey(c: Candidate): string {
  const [header] = c.headers;
  const test = header ?? c.query[0];
  const value = test ? valuePart(header ? 'header' : 'query', test.name, test.value) : '- ';
  return `${c.hostname} ${pathPart(c.isExact, c.path)}${value}${rankOf(c)}`;
}

/** Returns the entry of a Gateway. */
export function gatewayEntry(key: string, { listeners }: CheckedGateway): ConfigChange {
  const value = listeners
    .filter((l) => l.serves)
    .map(({ listener: { name, port, hostname = '' }, certificates }) => {
      return { name, port, hostname, certificates };
    });
  return { key: gatewayKey(key), value };
}

/** Returns the entries of a route; none when it is attached nowhere. */
export function routeEntries(
  route: HTTPRoute,
  attachments: readonly Attachment[],
  rules: readonly CompiledRule[],
): readonly ConfigChange[] {
  const matches = attachments.flatMap(({ gateway, listeners }) =>
    listeners.flatMap(({ name, hostnames }) =>
      hostnames
        .flatMap((hostname) => candidatesOf(route, hostname))
        .map((c) => ({ key: listenerPrefix(gateway, name) + candidateKey(c), value: c })),
    ),
  );
  if (matches.length === 0) return [];
  return [{ key: routeKey(keyOfObject(route)), value: rules }, ...matches];
}

/** Returns the keys of all paths that can match, in the order of their precedence. */
function pathParts(path: string): readonly string[] {
  const parts = [pathPart(true, path), pathPart(false, path)];
  for (let end = path.lastIndexOf('/', PATH_MAX); end > 0; end = path.lastIndexOf('/', end - 1))
    parts.push(pathPart(false, path.slice(0, end)));
  return [...parts, pathPart(false, '')];
}

/** Reads the configuration. The cost of a look-up depends on the request, not on the number of routes. */
export class ProxyConfig {
  readonly #entries: ConfigEntries;

  constructor(entries: ConfigEntries) {
    this.#entries = entries;
  }

  /** Returns undefined for a Gateway that is not configured. */
  listeners(gateway: string): readonly ProxyListener[] | undefined {
    return this.#entries.get(gatewayKey(gateway)) as readonly ProxyListener[] | undefined;
  }

  /** Returns the most specific listener of a port for a host name. */
  listenerFor(gateway: string, port: number, host: string): ProxyListener | undefined {
    const all = this.listeners(gateway) ?? [];
    for (const pattern of patternsOf(host)) {
      const found = all.find((l) => l.port === port && l.hostname === pattern);
      if (found) return found;
    }
    return undefined;
  }

  rules(route: string): readonly CompiledRule[] | undefined {
    return this.#entries.get(routeKey(route)) as readonly CompiledRule[] | undefined;
  }

  rule({ route, rule }: Candidate): CompiledRule {
    return this.rules(route)![rule]!;
  }

  endpoints(service: string, port: number): readonly Upstream[] {
    return (this.#entries.get(serviceKey(service)) as ServiceEndpoints | undefined)?.[port] ?? [];
  }

  /** Returns all candidates of a listener. */
  candidates(gateway: string, listener: string): readonly Candidate[] {
    const all: Candidate[] = [];
    this.#each(listenerPrefix(gateway, listener), (c) => void all.push(c));
    return all;
  }

  /** Returns the matching candidate with the highest precedence. */
  winner(gateway: string, listener: string, request: RoutedRequest): Candidate | undefined {
    for (const hostname of patternsOf(request.host)) {
      const ofHost = `${listenerPrefix(gateway, listener)}${hostname} `;
      if (!this.#first(ofHost)) continue;
      for (const path of pathParts(request.path)) {
        const found = this.#first(ofHost + path) && this.#winnerAt(ofHost + path, request);
        if (found) return found;
      }
    }
    return undefined;
  }

  #winnerAt(prefix: string, request: RoutedRequest): Candidate | undefined {
    const values = [
      '- ',
      ...[...request.headers].map(([name, value]) => valuePart('header', name, value)),
      ...[...request.query].map(([name, value]) => valuePart('query', name, value)),
    ];
    let best: Candidate | undefined;
    for (const value of values) {
      const found = this.#first(prefix + value, request);
      if (found && (!best || rankOf(found) < rankOf(best))) best = found;
    }
    return best;
  }

  #first(prefix: string, matching?: RoutedRequest): Candidate | undefined {
    let found: Candidate | undefined;
    this.#each(prefix, (c) => {
      if (!matching || !mismatchOf(c, matching)) found = c;
      return !found;
    });
    return found;
  }

  /** A prefix ends with a space, which `!` follows. */
  #each(prefix: string, f: (c: Candidate) => boolean | void): void {
    this.#entries.range(prefix, `${prefix.slice(0, -1)}!`, (c) => f(c as Candidate));
  }
}
