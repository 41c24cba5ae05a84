import type {
  HeaderChanges,
  RouteFilter,
  RouteMatch,
  RouteRule,
  UrlRewrite,
} from '../../../engine/api/gateway/fields.ts';
import type { AppClause } from '../../../protocol/gateways.ts';

/** Returns the tests of a match. The prefix `/` is left out beside others, since every path has it. */
export function testsOf(match: RouteMatch | undefined): readonly AppClause[] {
  const { path, method, headers = [], queryParams = [] } = match ?? {};
  const others: AppClause[] = [
    ...(method ? [{ kind: 'method', value: method } as const] : []),
    ...headers.map((h) => ({ kind: 'header', value: `${h.name}: ${h.value}` }) as const),
    ...queryParams.map((q) => ({ kind: 'query', value: `${q.name}=${q.value}` }) as const),
  ];
  const own = {
    kind: path?.type === 'Exact' ? 'exact' : 'path',
    value: path?.value ?? '/',
  } as const;
  return own.kind === 'path' && own.value === '/' && others[0] ? others : [own, ...others];
}

/** Returns `X-A=1 +X-B −X-C` for a header that is set, added and removed. */
export function changesText({ set = [], add = [], remove = [] }: HeaderChanges): string {
  return [
    ...set.map((h) => `${h.name}=${h.value}`),
    ...add.map((h) => `+${h.name}`),
    ...remove.map((name) => `−${name}`),
  ].join(' ');
}

/** `rest` represents what stays of the path. */
function targetText({ hostname = '', path }: UrlRewrite, port = '', rest = ''): string {
  const prefix = path?.replacePrefixMatch;
  return hostname + port + (prefix === undefined ? (path?.replaceFullPath ?? '') : prefix + rest);
}

function clauseOf(filter: RouteFilter): AppClause {
  const { requestRedirect, urlRewrite, requestHeaderModifier, responseHeaderModifier } = filter;
  if (requestRedirect) {
    const { statusCode = 302, scheme, port } = requestRedirect;
    const target = targetText(requestRedirect, port ? `:${port}` : '', '…');
    const value = `${statusCode} ${scheme ? `${scheme}://` : ''}${target || '…'}`;
    return { kind: 'redirect', value };
  }
  if (urlRewrite) {
    const kind = urlRewrite.path?.replacePrefixMatch === undefined ? 'rewrite' : 'prefix';
    return { kind, value: targetText(urlRewrite) || '/' };
  }
  if (requestHeaderModifier) return { kind: 'request', value: changesText(requestHeaderModifier) };
  return responseHeaderModifier
    ? { kind: 'response', value: changesText(responseHeaderModifier) }
    : { kind: 'filter', value: filter.type };
}

/** Returns the filters of a rule, and its time limits. */
export function filtersOf({ filters = [], timeouts = {} }: RouteRule): readonly AppClause[] {
  const value = Object.values(timeouts).join(', ');
  return [...filters.map(clauseOf), ...(value ? [{ kind: 'timeout', value } as const] : [])];
}

/** Returns a backend's part of its rule's requests in per cent, to one decimal. */
export function percentOf(weight: number, all: readonly { readonly weight: number }[]): number {
  const sum = all.reduce((n, b) => n + b.weight, 0);
  return sum === 0 ? 0 : Math.round((1000 * weight) / sum) / 10;
}
