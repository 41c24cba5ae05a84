import type { ApiRequest } from './Request.ts';

/** Returns the query of a URL with its `?`, or '' for no parameters. */
export function queryText(query: ApiRequest['query'] = {}): string {
  const pairs = Object.entries(query).flatMap(([name, values]) =>
    [values].flat().map((value) => `${name}=${encodeURIComponent(value)}`),
  );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}
