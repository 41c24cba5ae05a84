import { base64Encode } from '../../go/base64.ts';
import { certificatesIn } from '../../api/certificates/keyPair.ts';
import { toBytes } from '../../go/bytes.ts';
import { FileError, NotModelled, ToolError } from '../../shell/ToolError.ts';
import type { Options } from '../../shell/tools/options.ts';
import { parseOptions } from '../../shell/tools/options.ts';
import { SECOND } from '../../sim/time.ts';
import type { Detours } from './detours.ts';
import { detour } from './detours.ts';
import { MULTIPART, multipartForm } from './multipartForm.ts';
import type { HttpRequest } from './NetRequest.ts';
import { wgetOptions } from './wgetOptions.ts';

/** A command line of `curl` or `wget`. */
export interface FetchCommand {
  readonly requests: readonly HttpRequest[];
  readonly followsRedirects: boolean;
  readonly detours?: Detours;
  readonly retry?: {
    readonly times: number;
    readonly delayUs: number;
    readonly exits: readonly number[];
  };
}

type Url = Pick<HttpRequest, 'host' | 'port' | 'path' | 'tls' | 'handshake' | 'namesPort'>;

/** Returns the content of a file that an option names. */
type ReadFile = (name: string) => string;

const CURL_OPTIONS = `s|silent S|show-error v|verbose i|include I|head f|fail L|location 4|ipv4 o|output=
  O|remote-name m|max-time= w|write-out= H|header= connect-timeout= resolve= connect-to= X|request= url= G|get
  d|data|data-ascii= data-binary= data-raw= data-urlencode= json= u|user= A|user-agent= b|cookie=
  e|referer= retry= retry-delay= retry-connrefused retry-all-errors k|insecure cacert= N|no-buffer
  no-progress-meter no-keepalive http1.1 g|globoff q|disable interface= local-port= E|cert= key=
  F|form= form-string=`;

const FORM = 'Content-Type: application/x-www-form-urlencoded';
const TIMEOUT_MAX_SECONDS = 86_400 * 365;

/** Returns the value of an option in seconds as µs. */
export function secondsOption(o: Options, name: string, fallback = 0): number {
  return Math.round(Math.min(o.number(name, fallback), TIMEOUT_MAX_SECONDS) * SECOND);
}

/** Parses an HTTP URL. */
export function parseUrl(tool: string, text: string): Url {
  const m =
    /^(?:([a-z][a-z\d+.-]*):\/\/)?([^/:?#\s]+)(?::(?!\/\/)(\d{1,5})?)?([/?][^#]*)?(#.*)?$/i.exec(
      text,
    );
  if (!m || Number(m[3]) > 65_535) {
    if (tool === 'wget') throw new ToolError(`bad address '${text.replace(/^\w+:\/\//, '')}'`);
    throw new ToolError('(3) URL rejected: Malformed input to a URL function', 3);
  }
  const [, scheme = 'http', host = '', port, path = '/'] = m;
  const tls = scheme.toLowerCase() === 'https';
  if (!tls && scheme.toLowerCase() !== 'http') throw new NotModelled(`${scheme}://`);
  return {
    host,
    port: Number(port ?? (tls ? 443 : 80)),
    path: path.replace(/^\?/, '/?'),
    ...(tls && { tls, handshake: 'first' }),
    ...(tool === 'wget' && { namesPort: port === '80' }),
  };
}

/** Parses `Name: value` lines. A later line replaces an earlier one. */
export function parseHeaders(lines: readonly string[]): Readonly<Record<string, string>> {
  const pairs = lines.flatMap((line) => {
    const [name = '', value] = line.split(/:(.*)/s);
    const usual = name
      .trim()
      .toLowerCase()
      .replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
    return value === undefined ? [] : [[usual, value.trim()] as const];
  });
  return Object.fromEntries(pairs);
}

function urlEncoded(text: string): string {
  return text.replace(/[^\w.~-]+/g, (run) =>
    Array.from(toBytes(run), (byte) => `%${byte.toString(16).padStart(2, '0').toUpperCase()}`).join(
      '',
    ),
  );
}

function curlData(o: Options, read: ReadFile): string | undefined {
  const parts = o.given.flatMap(([name, value]) => {
    if (!/^(d$|data-|json)/.test(name)) return [];
    const at = value.indexOf('=') + 1;
    if (name === 'data-urlencode') return value.slice(0, at) + urlEncoded(value.slice(at));
    if (name === 'data-raw' || !value.startsWith('@')) return value;
    return name === 'd' ? read(value.slice(1)).replace(/[\r\n]/g, '') : read(value.slice(1));
  });
  return parts.length > 0 ? parts.join('&') : undefined;
}

function curlLocalEnd(o: Options): Pick<HttpRequest, 'local'> {
  const ip = o.value('interface')?.replace(/^(eth0|0\.0\.0\.0)$/, '');
  if (o.value('local-port')?.includes('-')) throw new NotModelled('a range of local ports');
  const port = o.number('local-port', 0);
  if (!Number.isInteger(port) || port > 65_535)
    throw new ToolError('option --local-port: is badly used here', 2);
  return ip || port ? { local: { ...(ip && { ip }), ...(port && { port }) } } : {};
}

/** Reads the option that turns verification off, and the one that names trusted certificates. */
function trustOf(
  insecure: boolean,
  file: string | undefined,
  read: ReadFile,
): Pick<HttpRequest, 'trust'> {
  if (insecure) return { trust: { insecure } };
  try {
    return file === undefined ? {} : { trust: { authorities: certificatesIn(read(file)) } };
  } catch (error) {
    if (error instanceof FileError) return { trust: { authorities: '' } };
    throw error;
  }
}

function clientOf(o: Options, read: ReadFile): Pick<HttpRequest, 'client'> {
  const file = o.value('E');
  if (file === undefined) return {};
  try {
    return { client: { certificate: read(file), key: read(o.value('key') ?? file) } };
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ToolError(`(58) could not load PEM client certificate: ${error.message}`, 58);
  }
}

const fileNameOf = ({ path }: Url): string => path.split('/').at(-1) || 'index.html';

function curl(args: readonly string[], read: ReadFile): FetchCommand {
  const o = parseOptions(args, CURL_OPTIONS);
  const data = curlData(o, read);
  const form = multipartForm(o, read);
  if (form && data !== undefined)
    throw new ToolError('You can only select one HTTP request method!', 2);
  const body = form ?? (o.has('G') ? undefined : data);
  const type = form ? MULTIPART : o.has('json') ? 'Content-Type: application/json' : FORM;
  const headers = parseHeaders([
    ...(body === undefined ? [] : [type]),
    ...o.values('u').map((login) => `Authorization: Basic ${base64Encode(login)}`),
    ...o.values('A').map((value) => `User-Agent: ${value}`),
    ...o.values('b').map((value) => `Cookie: ${value}`),
    ...o.values('e').map((value) => `Referer: ${value}`),
    ...o.values('H'),
  ]);
  const secure = trustOf(o.has('k'), o.value('cacert'), read);
  const detours = { resolve: o.values('resolve'), connectTo: o.values('connect-to') };
  const requests = [...o.values('url'), ...o.operands].map((text, i): HttpRequest => {
    if (!o.has('g') && /\[\w+-\w+\]|\{\w*,/.test(text)) throw new NotModelled('ranges in a URL');
    const url = parseUrl(
      'curl',
      form || data === body ? text : `${text}${text.includes('?') ? '&' : '?'}${data}`,
    );
    if (url.tls && secure.trust?.authorities === '')
      throw new ToolError(`(77) error setting certificate file: ${o.value('cacert')}`, 77);
    return {
      kind: 'http',
      tool: 'curl',
      ...url,
      ...detour(url, detours),
      ...secure,
      ...clientOf(o, read),
      ...curlLocalEnd(o),
      ipv4Only: o.has('4'),
      method: o.value('X') ?? (o.has('I') ? 'HEAD' : body === undefined ? 'GET' : 'POST'),
      headers,
      ...(body === undefined ? {} : { body }),
      quiet: o.has('s') && !o.has('S'),
      include: o.has('i') || o.has('I'),
      ...(o.has('v') ? { verbose: true } : {}),
      file: o.values('o')[i]?.replace(/^-$/, '') ?? (o.has('O') ? fileNameOf(url) : ''),
      writeOut: o.value('w') ?? '',
      fail: o.has('f'),
      connectTimeoutUs: secondsOption(o, 'connect-timeout'),
      maxTimeUs: secondsOption(o, 'm'),
    };
  });
  if (requests.length === 0) throw new ToolError('(2) no URL specified', 2);
  const more = o.has('retry-all-errors') ? [7, 22, 52, 56] : o.has('retry-connrefused') ? [7] : [];
  const retry = {
    times: o.number('retry', 0),
    delayUs: secondsOption(o, 'retry-delay'),
    exits: [6, 28, ...more],
  };
  return { requests, followsRedirects: o.has('L'), detours, retry };
}

/** Returns the requests of a command line of BusyBox's or GNU's wget. */
export function wgetRequests(o: Options, read: ReadFile): readonly HttpRequest[] {
  if ((o.value('o') ?? '-') !== '-') throw new NotModelled('a log file; redirect standard error');
  const body = o.value('post-data') ?? o.values('post-file').map(read)[0];
  const agent = o.values('U').map((value) => `User-Agent: ${value}`);
  return o.operands.map((text): HttpRequest => {
    const url = parseUrl('wget', text);
    const file = o.value('O') ?? [...o.values('P'), fileNameOf(url)].join('/');
    return {
      kind: 'http',
      tool: 'wget',
      ...url,
      ...trustOf(o.has('no-check-certificate'), o.value('ca-certificate'), read),
      address: '',
      ipv4Only: false,
      method: o.has('spider') ? 'HEAD' : body === undefined ? 'GET' : 'POST',
      headers: parseHeaders([
        ...(body === undefined ? [] : [FORM]),
        ...agent,
        ...o.values('header'),
      ]),
      ...(body === undefined ? {} : { body }),
      quiet: o.has('q'),
      include: o.has('S'),
      file: file === '-' ? '' : file,
      writeOut: '',
      fail: true,
      connectTimeoutUs: secondsOption(o, 'T'),
      maxTimeUs: secondsOption(o, 'T'),
    };
  });
}

/** BusyBox's wget, which accepts `--tries` and never retries. */
function wget(args: readonly string[], read: ReadFile): FetchCommand {
  const o = wgetOptions('busybox', args);
  const requests = wgetRequests(o, read);
  if (requests.length === 0) throw new ToolError('missing URL');
  return { requests, followsRedirects: true };
}

/** Parses the arguments of `curl` or `wget`. Throws `ToolError`. */
export function parseFetch(tool: string, args: readonly string[], read: ReadFile): FetchCommand {
  return tool === 'curl' ? curl(args, read) : wget(args, read);
}
