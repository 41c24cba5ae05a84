import { unescapeUrl } from '../../../../engine/shell/text/unescapeUrl.ts';
import { goQuote } from '../../../../engine/go/goQuote.ts';
import { percentEncoded } from '../../../../engine/go/template/templateFunctions.ts';
import type { Dict, Functions } from '../../../../engine/go/template/templateValues.ts';
import {
  reflectKind,
  takes,
  TemplateLimit,
  valueAt,
} from '../../../../engine/go/template/templateValues.ts';
import { splitUrl, urlMistake } from '../../../../engine/go/url.ts';

/** Returns the shortest form of a path. Models: Go's path.Clean */
export function cleanPath(path: string): string {
  const isRooted = path.startsWith('/');
  const names: string[] = [];
  for (const name of path.split('/').filter((part) => part !== '' && part !== '.')) {
    if (name === '..' && (names.at(-1) ?? '..') !== '..') names.pop();
    else if (name !== '..' || !isRooted) names.push(name);
  }
  return (isRooted ? '/' : '') + names.join('/') || '.';
}

/** Returns the end of a path's last name, from its last dot on. */
export function extensionOf(path: string): string {
  const at = path.lastIndexOf('.');
  return at > path.lastIndexOf('/') ? path.slice(at) : '';
}

const PATHS: Readonly<Record<string, (path: string) => unknown>> = {
  Base: (path) => path.split('/').findLast(Boolean) ?? (path === '' ? '.' : '/'),
  Dir: (path) => cleanPath(path.slice(0, path.lastIndexOf('/') + 1)),
  Clean: cleanPath,
  Ext: extensionOf,
  IsAbs: (path) => path.startsWith('/'),
};

const userText = (user: string): string =>
  user
    .split(/:(.*)/s, 2)
    .map((part) => percentEncoded(unescapeUrl(part), /[\w.~$&+,;=-]/))
    .join(':');

/** Models: Go's url.Parse */
function parseUrl(text: string): Dict {
  const { scheme, userinfo, host, path, query, fragment } = splitUrl(text);
  const mistake = urlMistake(text);
  if (mistake) throw new Error(`unable to parse url: ${mistake}`);
  if (host.includes('%'))
    throw new TemplateLimit(`urlParse of the escaped host in ${goQuote(text)}`);
  const [, hostname = ''] = /^\[(.*)\]/s.exec(host) ?? /^(.*?)(?::\d*)?$/s.exec(host)!;
  const isOpaque = scheme !== '' && host === '' && !path.startsWith('/');
  return {
    scheme: scheme.toLowerCase(),
    userinfo: userText(userinfo),
    host,
    hostname,
    path: isOpaque ? '' : unescapeUrl(path),
    opaque: isOpaque ? path : '',
    query,
    fragment: unescapeUrl(fragment),
  };
}

/** Models: Go's url.URL String */
function joinUrl(parts: Dict): string {
  const names = ['scheme', 'host', 'path', 'query', 'opaque', 'fragment', 'userinfo'];
  const [scheme, host = '', path = '', query, opaque, fragment = '', user] = names.map((key) => {
    const v = valueAt(parts, key) ?? '';
    if (typeof v === 'string') return v;
    throw new Error(
      `unable to parse ${key} key, must be of type string, but ${reflectKind(v)} found`,
    );
  });
  const slashes = host || user || (scheme && path) ? '//' : '';
  const authority =
    slashes + (user && `${userText(user)}@`) + percentEncoded(host, /[\w.~!$&'()*+,;=:[\]<>"-]/);
  const rooted = (host && /^[^/]/.test(path) ? '/' : '') + percentEncoded(path, /[\w.~$&+,/:;=@-]/);
  const end =
    (query && `?${query}`) + (fragment && `#${percentEncoded(fragment, /[\w.~$&+,/:;=@?!()*-]/)}`);
  return (scheme && `${scheme}:`) + (opaque || authority + rooted) + end;
}

/** Functions for paths and URLs. */
export const ADDRESS_FUNCTIONS: Functions = {
  ...Object.fromEntries(
    Object.entries(PATHS).flatMap(([name, f]) =>
      [`os${name}`, name[0]!.toLowerCase() + name.slice(1)].map((own) => [own, takes('string', f)]),
    ),
  ),
  urlParse: takes('string', parseUrl),
  urlJoin: takes('map', joinUrl),
  // Helm resolves names only with `--enable-dns`.
  getHostByName: takes('string', () => ''),
};
