import { escapeMistake, hostMistake } from '../../../../go/url.ts';
import { CelError } from '../CelError.ts';
import type { CelMap } from '../CelValue.ts';
import { CelOpaque } from '../CelValue.ts';
import { parseAddress } from './parseAddress.ts';

interface Parts {
  readonly scheme: string;
  /** With its port; an IPv6 address in brackets. */
  readonly host: string;
  readonly path: string;
  readonly query: string;
}

type Url = CelOpaque<Parts>;

function checkEscapes(text: string): void {
  const mistake = escapeMistake(text);
  if (mistake) throw new CelError(mistake);
}

/** Also says what is wrong with an address in brackets. */
function checkHost(host: string): void {
  const [, address] = /^\[([^[]*)\](?::\d*)?$/.exec(host) ?? [];
  try {
    if (address !== undefined) parseAddress(address.replace('%25', '%'));
  } catch (error) {
    throw error instanceof CelError ? new CelError(`invalid host: ${error.message}`) : error;
  }
  const mistake = hostMistake(host);
  if (mistake) throw new CelError(mistake);
}

/** Returns a URL's scheme, if the text begins with one. */
function schemeOf(text: string): string {
  if (text.startsWith(':')) throw new CelError('missing protocol scheme');
  return /^([A-Za-z][A-Za-z0-9+.-]*):/.exec(text)?.[1] ?? '';
}

function cut(text: string, sign: string): readonly [string, string] {
  const i = text.indexOf(sign);
  return i < 0 ? [text, ''] : [text.slice(0, i), text.slice(i + 1)];
}

/** Models: net/url ParseRequestURI; a fragment is cut off afterwards, as `Parse` does */
function parse(text: string): Parts {
  for (const c of text) {
    if (c < ' ' || c === '\x7f') throw new CelError('net/url: invalid control character in URL');
  }
  if (text === '') throw new CelError('empty url');
  const scheme = schemeOf(text);
  const after = scheme === '' ? text : text.slice(scheme.length + 1);
  const [whole] = cut(after, '#');
  const [rest, query] = cut(whole, '?');
  const lower = scheme.toLowerCase();
  if (!rest.startsWith('/')) {
    if (scheme === '' && text !== '*') throw new CelError('invalid URI for request');
    return { scheme: lower, host: '', path: text === '*' ? '*' : '', query };
  }
  if (scheme === '' || !rest.startsWith('//')) {
    checkEscapes(rest);
    return { scheme: lower, host: '', path: rest, query };
  }
  const slash = rest.indexOf('/', 2);
  const authority = slash < 0 ? rest.slice(2) : rest.slice(2, slash);
  const host = authority.slice(authority.lastIndexOf('@') + 1);
  checkHost(host);
  const path = slash < 0 ? '' : rest.slice(slash);
  checkEscapes(path);
  return { scheme: lower, host, path, query };
}

/** Returns Go's error for an invalid URL, otherwise undefined. */
export function urlMistake(text: string): string | undefined {
  try {
    parse(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    return `parse ${JSON.stringify(text)}: ${error.message}`;
  }
}

function url(text: string): Url {
  const mistake = urlMistake(text);
  if (mistake === undefined) return new CelOpaque('kubernetes.URL', text, parse(text));
  throw new CelError(`URL parse error during conversion from string: ${mistake}`);
}

/** Percent-encodes the characters that a path may not contain. */
function escapedPath(path: string): string {
  return path.replace(/[^A-Za-z0-9\-._~!$&'()*+,;=:@/%[\]]+/g, encodeURIComponent);
}

function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return undefined;
  }
}

/** Parses a query; skips invalid pairs, as Go does. */
function queryOf(text: string): CelMap {
  const out = new Map<string, string[]>();
  for (const pair of text.split('&')) {
    if (pair === '' || pair.includes(';')) continue;
    const [key, value] = cut(pair, '=').map(decoded);
    if (key === undefined || value === undefined) continue;
    out.set(key, [...(out.get(key) ?? []), value]);
  }
  return out;
}

const PORT = /:(\d*)$/;

/** Models: apiserver pkg/cel/library urls.go */
export const URLS = {
  getEscapedPath: ({ value }: Url) => escapedPath(value.path),
  getHost: ({ value }: Url) => value.host,
  getHostname: ({ value }: Url) =>
    value.host.startsWith('[')
      ? value.host.slice(1, value.host.lastIndexOf(']'))
      : value.host.replace(PORT, ''),
  getPort: ({ value }: Url) => PORT.exec(value.host.replace(/^\[.*\]/, ''))?.[1] ?? '',
  getQuery: ({ value }: Url) => queryOf(value.query),
  getScheme: ({ value }: Url) => value.scheme,
  isURL: (text: string) => urlMistake(text) === undefined,
  url,
};
