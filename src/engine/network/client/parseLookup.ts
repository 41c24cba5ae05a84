import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import type { DnsType } from '../dns/Dns.ts';
import { DNS_PORT, DNS_TYPES, reverseName } from '../dns/Dns.ts';
import type { LookupRequest } from './NetRequest.ts';
import { ipv4Number } from '../../go/ip.ts';

/** The attempts of `dig` and `nslookup` at each server. */
const BIND = { tries: 3, timeout: 5 };

/** Further types that BIND knows, and its classes other than IN. */
const OTHER_TYPES =
  /^(ANY|[AI]XFR(=.*)?|CAA|CDS|CH|DNAME|DNSKEY|DS|HINFO|HS|HTTPS|LOC|NAPTR|NSEC3?|RRSIG|SPF|SSHFP|SVCB|TLSA|URI|TYPE\d+)$/i;

/** The parts of dig's output that `+noall` hides. */
const PARTS = ['cmd', 'comments', 'question', 'answer', 'authority', 'additional', 'stats'];

const knownType = (word: string): DnsType | undefined =>
  DNS_TYPES.find((type) => type === word.toUpperCase());

/** Parses the name of a record type. */
export function parseType(word: string): DnsType {
  const type = knownType(word);
  if (!type) throw new NotModelled(`type ${word.toUpperCase()}`);
  return type;
}

function parseNumber(what: string, text = '', max = 65_535): number {
  if (/^\d+$/.test(text) && Number(text) <= max) return Number(text);
  throw new ToolError(
    `invalid ${what} '${text}': ${/^\d+$/.test(text) ? 'out of range' : 'not a valid number'}`,
  );
}

/** Returns the look-up of the C library: a name's addresses by the search path, or an address' name. */
export function plainLookup(name: string): LookupRequest {
  const common = { kind: 'lookup', tool: 'nslookup', server: '', port: DNS_PORT } as const;
  const asked =
    ipv4Number(name) >= 0
      ? ({ name: reverseName(name), types: ['PTR'] } as const)
      : ({ name, types: ['A'] } as const);
  return { ...common, ...asked, line: '', short: false, search: true };
}

function withNslookupOption(r: LookupRequest, word: string): LookupRequest {
  const [name, value] = word.slice(1).toLowerCase().split('=');
  if (/^(type|ty|query|querytype|q)$/.test(name!) && value) {
    return r.types[0] === 'PTR' ? r : { ...r, types: [parseType(value)] };
  }
  const { bind } = r;
  if (bind && name === 'port') return { ...r, port: parseNumber('port', value) };
  if (bind && (name === 'timeout' || name === 'retry')) {
    const number = Math.max(1, parseNumber(name, value));
    return { ...r, bind: { ...bind, [name === 'retry' ? 'tries' : name]: number } };
  }
  if (bind && (name === 'vc' || name === 'novc')) return { ...r, tcp: name === 'vc' };
  if (bind && (name === 'search' || name === 'nosearch'))
    return { ...r, search: name === 'search' };
  throw new NotModelled(`option ${word}`);
}

function nslookup(argv: readonly string[], tool: 'nslookup' | 'busybox'): LookupRequest {
  const [name, server = ''] = argv.filter((a) => !a.startsWith('-'));
  const plain = plainLookup(name ?? '');
  const start: LookupRequest = {
    ...plain,
    tool,
    server,
    types: plain.types[0] === 'A' ? ['A', 'AAAA'] : plain.types,
    line: argv.join(' '),
    // busybox uses the search path only with resolv.conf's server, and for names without dots.
    ...(tool === 'busybox' ? { search: server === '' && !name?.includes('.') } : { bind: BIND }),
  };
  const request = argv.filter((a) => a.startsWith('-')).reduce(withNslookupOption, start);
  if (name === undefined) throw new NotModelled('a call without a name');
  return request;
}

function withParts(r: LookupRequest, parts: readonly string[], shown: boolean): LookupRequest {
  const others = r.hidden!.filter((part) => !parts.includes(part));
  return { ...r, hidden: shown ? others : [...others, ...parts] };
}

/** Applies one of dig's options with a plus sign. Of two that contradict, the later one wins. */
function withDigOption(r: LookupRequest, word: string): LookupRequest {
  const [, no, name = '', value] = /^\+(no)?([^=]*)(?:=(.*))?$/s.exec(word)!;
  const on = !no;
  const part = name.length >= 3 && [...PARTS, 'ttlid', 'class'].find((p) => p.startsWith(name));
  if (part) return withParts(r, [part], on);
  if (name === 'all') return withParts(r, PARTS, on);
  if (name === 'short') {
    const only = on ? withParts(withParts(r, PARTS, false), ['answer'], true) : r;
    return { ...only, short: on };
  }
  if (name === 'search') return { ...r, search: on };
  if (name === 'tcp' || name === 'vc') return { ...r, tcp: on };
  if (name === 'ndots' && on) return { ...r, ndots: parseNumber(name, value) };
  if (on && /^(time|timeout|tries|retry)$/.test(name)) {
    const number = Math.max(1, parseNumber(name, value) + Number(name === 'retry'));
    return { ...r, bind: { ...r.bind!, [name.startsWith('time') ? 'timeout' : 'tries']: number } };
  }
  throw new NotModelled(`option ${word}`);
}

function dig(argv: readonly string[]): LookupRequest {
  const own = { tool: 'dig', line: argv.join(' '), search: false, edns: true, hidden: [] } as const;
  let r: LookupRequest = { ...plainLookup(''), ...own, bind: BIND };
  let type: DnsType | undefined;
  const names: string[] = [];
  const words = [...argv];
  for (let w = words.shift(); w !== undefined; w = words.shift()) {
    if (/^-[pqtx]/.test(w)) {
      const value = w.slice(2) || (words.shift() ?? '');
      if (w[1] === 'p') r = { ...r, port: parseNumber('port number', value) };
      else if (w[1] === 't') type = parseType(value);
      else names.push(w[1] === 'x' ? reverseName(value) : value);
      if (w[1] === 'x') type ??= 'PTR';
    } else if (w.startsWith('@')) r = { ...r, server: w.slice(1) };
    else if (w.startsWith('+')) r = withDigOption(r, w);
    else if (w === '-4' || w.toUpperCase() === 'IN') continue;
    else if (w.startsWith('-')) throw new NotModelled(`option ${w}`);
    else if (knownType(w) || OTHER_TYPES.test(w)) type = parseType(w);
    else names.push(w);
  }
  if (names.length === 0) throw new NotModelled('a call without a name');
  if (names.length > 1) throw new NotModelled(`a second query (${names[1]})`);
  return { ...r, name: names[0]!, types: [type ?? 'A'] };
}

/** Parses the arguments of `dig` or `nslookup`. Throws `ToolError`. */
export function parseLookup(tool: LookupRequest['tool'], args: readonly string[]): LookupRequest {
  return tool === 'dig' ? dig(args) : nslookup(args, tool);
}
