import { goQuote } from './goQuote.ts';
import { isIPv6 } from './ip.ts';

const URL_PARTS =
  /^(?:([a-zA-Z][a-zA-Z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s;

const USERINFO = /^[\w.:~!$&'()*+,;=%@-]*$/;

/** Only `%` itself and what is not ASCII may be escaped in a host. */
const NOT_IN_HOST = /%(?!25|[89a-f][\da-f]).{0,2}|[ \\^`{|}]/is;

/** Returns the parts of a URL as they are written, whether or not it is valid. `host` has the port. */
export function splitUrl(text: string) {
  const [, scheme = '', userinfo = '', host = '', path = '', query = '', fragment = ''] =
    URL_PARTS.exec(text)!;
  return { scheme, userinfo, host, path, query, fragment };
}

/** Returns the error for a `%` without two hexadecimal digits. */
export function escapeMistake(text: string): string | undefined {
  const [escape] = /%(?![\da-f]{2}).{0,2}/is.exec(text) ?? [];
  return escape && `invalid URL escape ${goQuote(escape)}`;
}

function portMistake(port: string): string | undefined {
  return /^(?::\d*)?$/.test(port) ? undefined : `invalid port ${goQuote(port)} after host`;
}

/** Go also says what is wrong with an IPv6 address. */
function literalMistake(host: string): string | undefined {
  const [, address, port = ''] = /^\[([^[]*)\]([^[]*)$/s.exec(host) ?? [];
  if (address === undefined && host.lastIndexOf('[') === 0) return "missing ']' in host";
  const isValid = isIPv6(address?.replace(/%25.+/s, '') ?? '');
  return portMistake(port) ?? (isValid ? undefined : 'invalid IP-literal');
}

/** Returns why a host with its port is invalid. With `mayBeList`, it can have several colons. Models: url.parseHost */
export function hostMistake(host: string, mayBeList = false): string | undefined {
  if (host.includes('[')) return literalMistake(host);
  const colon = mayBeList ? host.lastIndexOf(':') : host.indexOf(':');
  const [odd] = NOT_IN_HOST.exec(host) ?? [];
  const why = odd?.startsWith('%')
    ? `invalid URL escape ${goQuote(odd)}`
    : odd && `invalid character ${goQuote(odd)} in host name`;
  return portMistake(colon < 0 ? '' : host.slice(colon)) ?? why;
}

function mistakeBeforeFragment(text: string): string | undefined {
  const { scheme, userinfo, host, path } = splitUrl(text);
  if (/[^ -~\x80-\uffff]/.test(text)) return 'net/url: invalid control character in URL';
  if (text.startsWith(':')) return 'missing protocol scheme';
  if (scheme === '' && /^[^/]*:/.test(path))
    return 'first path segment in URL cannot contain colon';
  const [user = '', password = ''] = userinfo.split(/:(.*)/s);
  return (
    hostMistake(host, !/^https?$/i.test(scheme)) ??
    (USERINFO.test(userinfo) ? undefined : 'net/url: invalid userinfo') ??
    escapeMistake(user) ??
    escapeMistake(password) ??
    (scheme && !path.startsWith('/') ? undefined : escapeMistake(path))
  );
}

/** Returns why a text is no URL, if it is none. Models: url.Parse */
export function urlMistake(text: string): string | undefined {
  const [start = ''] = text.split('#');
  const early = mistakeBeforeFragment(start);
  const why = early ?? escapeMistake(splitUrl(text).fragment);
  return why && `parse ${goQuote(early ? start : text)}: ${why}`;
}
