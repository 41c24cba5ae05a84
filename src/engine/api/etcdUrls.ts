/** Returns why etcd refuses a list of URLs, or undefined. Models: etcd client/pkg/types NewURLs */
export function urlsError(urls: readonly string[]): string | undefined {
  for (const url of urls) {
    const [, host, path] = /^https?:\/\/([^/]*)(.*)$/.exec(url) ?? [];
    if (/^\d[^/]*:/.test(url))
      return `parse "${url}": first path segment in URL cannot contain colon`;
    if (host === undefined) return `URL scheme must be http, https, unix, or unixs: ${url}`;
    const port = /:[^:\]]*$/.exec(host)?.[0];
    if (port === undefined) return `URL address does not have the form "host:port": ${url}`;
    if (!/^:\d*$/.test(port)) return `parse "${url}": invalid port "${port}" after host`;
    if (path !== '') return `URL must not contain a path: ${url}`;
  }
  return undefined;
}

/** Returns the host and the port of a URL that `urlsError` accepts. */
export function hostAndPort(url: string): readonly [host: string, port: string] {
  const [, host = '', port = ''] = /\/\/(.*):(\d*)$/.exec(url) ?? [];
  return [host, port];
}

/** Returns the peer URLs by name of `--initial-cluster`, sorted by name. */
export function initialMembers(
  text: string,
): readonly { readonly name: string; readonly peerUrls: readonly string[] }[] {
  const pairs = text
    .split(',')
    .filter((pair) => pair !== '')
    .map((pair) => pair.split('='));
  return [...new Set(pairs.map(([name]) => name!))].sort().map((name) => ({
    name,
    peerUrls: pairs.flatMap(([own, url = '']) => (own === name ? url : [])).sort(),
  }));
}
