import { ipv4Number } from '../netfilter/ranges.ts';
import type { DnsType } from '../dns/Dns.ts';
import type { BadCommand, HttpRequest, LookupRequest, NetRequest } from './NetRequest.ts';

const SECOND_US = 1_000_000;

function bad(text: string, exit: number): BadCommand {
  return { kind: 'bad', text, exit };
}

function notModelled(tool: string, what: string): BadCommand {
  return bad(`not modelled: ${tool} ${what}`, 2);
}

interface Flags {
  /** The last value of a flag, and all of them. */
  readonly values: Readonly<Record<string, string>>;
  readonly lists: Readonly<Record<string, readonly string[]>>;
  readonly on: ReadonlySet<string>;
  readonly args: readonly string[];
  readonly unknown: string | undefined;
}

/** Parses flags. `spec` maps each short name to whether it takes a value. */
function readFlags(
  argv: readonly string[],
  spec: Readonly<Record<string, boolean>>,
  long: Readonly<Record<string, string>>,
): Flags {
  const values: Record<string, string> = {};
  const lists: Record<string, string[]> = {};
  const on = new Set<string>();
  const args: string[] = [];
  let unknown: string | undefined;
  const words = [...argv];
  const take = (flag: string, rest: string | undefined): void => {
    if (spec[flag] === undefined) unknown ??= flag.length === 1 ? `-${flag}` : `--${flag}`;
    else if (!spec[flag]) on.add(flag);
    else {
      values[flag] = rest ?? words.shift() ?? '';
      (lists[flag] ??= []).push(values[flag]);
    }
  };
  for (let w = words.shift(); w !== undefined; w = words.shift()) {
    if (w.startsWith('--') && w.length > 2) {
      const [name = '', value] = w.slice(2).split(/=(.*)/s);
      take(long[name] ?? name, value);
    } else if (w.startsWith('-') && w.length > 1) {
      for (let i = 1; i < w.length; i++) {
        const f = w[i]!;
        const rest = w.slice(i + 1);
        take(f, spec[f] && rest !== '' ? rest : undefined);
        if (spec[f]) break;
      }
    } else args.push(w);
  }
  return { values, lists, on, args, unknown };
}

function us(seconds: string | undefined): number {
  const n = Number(seconds ?? '0');
  return Number.isFinite(n) && n > 0 ? Math.round(n * SECOND_US) : 0;
}

type Url = Pick<HttpRequest, 'host' | 'port' | 'path'>;

function urlOf(tool: string, text: string): Url | BadCommand {
  const m = /^(?:([a-z][a-z0-9+.-]*):\/\/)?([^/:?#]+)(?::(\d+))?([/?].*)?$/i.exec(text);
  const scheme = m?.[1]?.toLowerCase() ?? 'http';
  if (!m) return bad(`${tool}: (3) URL rejected: Malformed input to a URL function`, 3);
  if (scheme !== 'http') return notModelled(tool, `${scheme}://`);
  const path = m[4] ?? '/';
  const port = Number(m[3] ?? 80);
  return { host: m[2]!, port, path: path.startsWith('?') ? `/${path}` : path };
}

const CURL_LONG: Readonly<Record<string, string>> = {
  silent: 's',
  'show-error': 'S',
  output: 'o',
  'max-time': 'm',
  'write-out': 'w',
  head: 'I',
  include: 'i',
  verbose: 'v',
  fail: 'f',
  location: 'L',
  ipv4: '4',
  header: 'H',
};

/** `Name: value` of each header that is given. */
function headersOf(lines: readonly string[]): Readonly<Record<string, string>> {
  const headers: Record<string, string> = {};
  for (const line of lines) {
    const [name = '', value] = line.split(/:(.*)/s);
    const known = /^host$/i.test(name.trim()) ? 'Host' : name.trim();
    if (value !== undefined) headers[known] = value.trim();
  }
  return headers;
}

/** Address that `--resolve host:port:address` gives a host; '' for none. */
function resolvedAs(entry: string | undefined, { host, port }: Url): string {
  const [name, of, address = ''] = (entry ?? '').split(':');
  return name === host && of === String(port) ? address : '';
}

function curl(argv: readonly string[]): NetRequest | BadCommand {
  const spec = { s: false, S: false, v: false, i: false, I: false, f: false, L: false, 4: false };
  const valued = { o: true, m: true, w: true, H: true, 'connect-timeout': true, resolve: true };
  const flags = readFlags(argv, { ...spec, ...valued }, CURL_LONG);
  const { values, lists, on, args, unknown } = flags;
  if (unknown !== undefined) return notModelled('curl', unknown);
  if (args.length === 0) return bad('curl: (2) no URL specified', 2);
  if (args.length > 1) return notModelled('curl', 'with several URLs');
  const url = urlOf('curl', args[0]!);
  if ('kind' in url) return url;
  return {
    kind: 'http',
    tool: 'curl',
    ...url,
    address: resolvedAs(values['resolve'], url),
    ipv4Only: on.has('4'),
    method: on.has('I') ? 'HEAD' : 'GET',
    headers: headersOf(lists['H'] ?? []),
    quiet: on.has('s') && !on.has('S'),
    include: on.has('i') || on.has('I'),
    ...(on.has('v') ? { verbose: true } : {}),
    file: values['o'] ?? '',
    writeOut: values['w'] ?? '',
    fail: on.has('f'),
    connectTimeoutUs: us(values['connect-timeout']),
    maxTimeUs: us(values['m']),
  };
}

function wget(argv: readonly string[]): NetRequest | BadCommand {
  const spec = { q: false, S: false, spider: false, O: true, T: true, header: true };
  const long = { quiet: 'q', timeout: 'T', 'output-document': 'O', 'server-response': 'S' };
  const { values, lists, on, args, unknown } = readFlags(argv, spec, long);
  if (unknown !== undefined) return notModelled('wget', unknown);
  if (args.length === 0) return bad('wget: missing URL', 1);
  if (args.length > 1) return notModelled('wget', 'with several URLs');
  const url = urlOf('wget', args[0]!);
  if ('kind' in url) return url;
  const name = url.path.slice(url.path.lastIndexOf('/') + 1);
  const file = values['O'] ?? (name === '' ? 'index.html' : name);
  return {
    kind: 'http',
    tool: 'wget',
    ...url,
    address: '',
    ipv4Only: false,
    method: on.has('spider') ? 'HEAD' : 'GET',
    headers: headersOf(lists['header'] ?? []),
    quiet: on.has('q'),
    include: on.has('S'),
    file: file === '-' ? '' : on.has('spider') ? '/dev/null' : file,
    writeOut: '',
    fail: true,
    connectTimeoutUs: us(values['T']),
    maxTimeUs: us(values['T']),
  };
}

/** `4.3.2.1.in-addr.arpa` of 1.2.3.4. */
function reverseName(ip: string): string {
  return `${ip.split('.').toReversed().join('.')}.in-addr.arpa`;
}

const TYPES = new Set<string>(['A', 'AAAA', 'CNAME', 'SRV', 'PTR', 'SOA']);

function lookup(
  tool: LookupRequest['tool'],
  name: string,
  asked: readonly string[],
  rest: Pick<LookupRequest, 'server' | 'port' | 'line' | 'short' | 'search'>,
): NetRequest | BadCommand {
  const unknown = asked.find((t) => !TYPES.has(t));
  if (unknown !== undefined) return notModelled(tool, `type ${unknown}`);
  const reverse = ipv4Number(name) >= 0;
  const types = (reverse ? ['PTR'] : asked) as readonly DnsType[];
  return { kind: 'lookup', tool, name: reverse ? `${reverseName(name)}.` : name, types, ...rest };
}

function nslookup(argv: readonly string[], tool: 'nslookup' | 'busybox'): NetRequest | BadCommand {
  const options = argv.filter((a) => a.startsWith('-'));
  const [name, server = ''] = argv.filter((a) => !a.startsWith('-'));
  let types = ['A', 'AAAA'];
  for (const o of options) {
    const m = /^-(?:type|query|q)=(\w+)$/i.exec(o);
    if (!m) return notModelled('nslookup', o);
    types = [m[1]!.toUpperCase()];
  }
  const line = argv.join(' ');
  if (name === undefined) return notModelled('nslookup', 'without a name');
  // busybox uses the search path only with resolv.conf's server, and for names without dots.
  const search = tool === 'nslookup' || (server === '' && !name.includes('.'));
  return lookup(tool, name, types, { server, port: 53, line, short: false, search });
}

function dig(argv: readonly string[]): NetRequest | BadCommand {
  let server = '';
  let port = 53;
  let short = false;
  let search = false;
  let type = 'A';
  let name: string | undefined;
  const words = [...argv];
  for (let w = words.shift(); w !== undefined; w = words.shift()) {
    if (w.startsWith('@')) server = w.slice(1);
    else if (w === '-p') port = Number(words.shift() ?? '');
    else if (w === '+short') short = true;
    else if (w === '+search') search = true;
    else if (w === '-x') {
      name = `${reverseName(words.shift() ?? '')}.`;
      type = 'PTR';
    } else if (w === '-t') type = (words.shift() ?? '').toUpperCase();
    else if (w.startsWith('+') || w.startsWith('-')) return notModelled('dig', w);
    else if (name !== undefined || TYPES.has(w.toUpperCase())) type = w.toUpperCase();
    else name = w;
  }
  if (name === undefined) return notModelled('dig', 'without a name');
  return lookup('dig', name, [type], { server, port, line: argv.join(' '), short, search });
}

/** Reads a command line of one of the client programs. */
export function parseCommand(argv: readonly string[]): NetRequest | BadCommand {
  const [program = '', ...rest] = argv;
  switch (program.slice(program.lastIndexOf('/') + 1)) {
    case 'curl':
      return curl(rest);
    case 'wget':
      return wget(rest);
    case 'nslookup':
      return nslookup(rest, 'nslookup');
    case 'dig':
      return dig(rest);
    case 'busybox':
      return rest[0] === 'nslookup' ? nslookup(rest.slice(1), 'busybox') : parseCommand(rest);
    default:
      return notModelled(program, 'as a client');
  }
}
