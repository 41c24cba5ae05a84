import type { HTTPRoute, NamedValue, RouteMatch } from '../../../api/gateway/fields.ts';
import { keyOfObject } from '../../../client/Informer.ts';
import type { HttpRequestLine } from '../../../network/sockets/PodServers.ts';
import { decodePercent, splitTarget } from '../../../network/sockets/requestTarget.ts';
import { covers } from './hostnames.ts';

/** The parts of a request by which it is routed. */
export interface RoutedRequest {
  /** In lower case, without the port. */
  readonly host: string;
  /** Without the query. */
  readonly path: string;
  readonly method: string;
  /** By their names in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  /** The first value of each parameter. */
  readonly query: ReadonlyMap<string, string>;
}

/** One match of a rule, for one host name. */
export interface Candidate {
  /** `namespace/name`. */
  readonly route: string;
  readonly created: string;
  /** Indexes in `spec.rules` and in the rule's `matches`. */
  readonly rule: number;
  readonly match: number;
  readonly hostname: string;
  readonly isExact: boolean;
  /** A prefix has no slash at its end. */
  readonly path: string;
  readonly method?: string;
  /** With their names in lower case. */
  readonly headers: readonly NamedValue[];
  readonly query: readonly NamedValue[];
}

/** The part of a request that a candidate does not match; `name` is that of a header or parameter. */
export interface Mismatch {
  readonly part: 'host' | 'path' | 'method' | 'header' | 'query';
  readonly name?: string;
}

const EVERYTHING: RouteMatch = { path: { type: 'PathPrefix', value: '/' } };

export function routedRequest(line: HttpRequestLine): RoutedRequest {
  const [path, parameters] = splitTarget(line.path);
  const headers = new Map(Object.entries(line.headers).map(([k, v]) => [k.toLowerCase(), v]));
  const query = new Map<string, string>();
  for (const pair of parameters === '' ? [] : parameters.replaceAll('+', ' ').split('&')) {
    const at = `${pair}=`.indexOf('=');
    const name = decodePercent(pair.slice(0, at));
    if (!query.has(name)) query.set(name, decodePercent(pair.slice(at + 1)));
  }
  const host = (headers.get('host') ?? '').replace(/:\d*$/, '').toLowerCase();
  return { host, path, method: line.method ?? 'GET', headers, query };
}

/** Of names that differ only in case, the first counts. */
function distinctHeaders({ headers = [] }: RouteMatch): readonly NamedValue[] {
  return headers
    .map(({ name, value }) => ({ name: name.toLowerCase(), value }))
    .filter((h, i, all) => all.findIndex((other) => other.name === h.name) === i);
}

/** Returns all matches of a route for one of its host names. */
export function candidatesOf(route: HTTPRoute, hostname: string): readonly Candidate[] {
  const origin = { route: keyOfObject(route), created: route.metadata?.creationTimestamp ?? '' };
  return (route.spec.rules ?? []).flatMap(({ matches }, rule) =>
    (matches?.length ? matches : [EVERYTHING]).map((m, match): Candidate => {
      const isExact = m.path.type === 'Exact';
      return {
        ...origin,
        rule,
        match,
        hostname,
        isExact,
        path: isExact ? m.path.value : m.path.value.replace(/\/$/, ''),
        ...(m.method && { method: m.method }),
        headers: distinctHeaders(m),
        query: m.queryParams ?? [],
      };
    }),
  );
}

/** Returns the first part of a request that a candidate does not match. */
export function mismatchOf(c: Candidate, r: RoutedRequest): Mismatch | undefined {
  if (!covers(c.hostname, r.host)) return { part: 'host' };
  if (r.path !== c.path && (c.isExact || !r.path.startsWith(`${c.path}/`))) return { part: 'path' };
  if ((c.method ?? r.method) !== r.method) return { part: 'method' };
  const header = c.headers.find(({ name, value }) => r.headers.get(name) !== value);
  if (header) return { part: 'header', name: header.name };
  const parameter = c.query.find(({ name, value }) => r.query.get(name) !== value);
  return parameter && { part: 'query', name: parameter.name };
}

const ascending = (n: number): string => String(n).padStart(4, '0');
const descending = (n: number): string => ascending(9999 - n);

/** The criteria between candidates that match, in their order. The lesser text wins. */
const PRECEDENCE = {
  host: (c) => descending(c.hostname.length + (/^[^*]/.test(c.hostname) ? 1000 : 0)),
  exactPath: (c) => (c.isExact ? '0' : '1'),
  longerPrefix: (c) => descending(c.path.length),
  method: (c) => (c.method ? '0' : '1'),
  moreHeaders: (c) => descending(c.headers.length),
  moreQueryParams: (c) => descending(c.query.length),
  olderRoute: (c) => c.created,
  routeName: (c) => c.route,
  earlierRule: (c) => ascending(c.rule * 100 + c.match),
} satisfies Record<string, (c: Candidate) => string>;

export type Criterion = keyof typeof PRECEDENCE;

/** Returns a text that sorts candidates by their precedence. */
export function rankOf(c: Candidate): string {
  return Object.values(PRECEDENCE)
    .map((rank) => rank(c))
    .join(' ');
}

/** Returns the criterion that decides between two candidates; undefined for the same one. */
export function decidingCriterion(a: Candidate, b: Candidate): Criterion | undefined {
  return (Object.keys(PRECEDENCE) as Criterion[]).find(
    (name) => PRECEDENCE[name](a) !== PRECEDENCE[name](b),
  );
}
