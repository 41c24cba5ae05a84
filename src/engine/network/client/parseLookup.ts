import { NotModelled } from '../../shell/ToolError.ts';
import type { DnsType } from '../dns/Dns.ts';
import { ipv4Number } from '../netfilter/ranges.ts';
import type { LookupRequest } from './NetRequest.ts';

/** `4.3.2.1.in-addr.arpa` of 1.2.3.4. */
function reverseName(ip: string): string {
  return `${ip.split('.').toReversed().join('.')}.in-addr.arpa`;
}

const TYPES = new Set<string>(['A', 'AAAA', 'CNAME', 'SRV', 'PTR', 'SOA']);

function lookup(
  tool: LookupRequest['tool'],
  name: string,
  asked: readonly string[],
  rest: Pick<LookupRequest, 'server' | 'port' | 'line' | 'short' | 'search' | 'answerOnly'>,
): LookupRequest {
  const unknown = asked.find((t) => !TYPES.has(t));
  if (unknown !== undefined) throw new NotModelled(`type ${unknown}`);
  const reverse = ipv4Number(name) >= 0;
  const types = (reverse ? ['PTR'] : asked) as readonly DnsType[];
  return { kind: 'lookup', tool, name: reverse ? `${reverseName(name)}.` : name, types, ...rest };
}

function nslookup(argv: readonly string[], tool: 'nslookup' | 'busybox'): LookupRequest {
  const options = argv.filter((a) => a.startsWith('-'));
  const [name, server = ''] = argv.filter((a) => !a.startsWith('-'));
  let types = ['A', 'AAAA'];
  for (const o of options) {
    const m = /^-(?:type|query|q)=(\w+)$/i.exec(o);
    if (!m) throw new NotModelled(`option ${o}`);
    types = [m[1]!.toUpperCase()];
  }
  const line = argv.join(' ');
  if (name === undefined) throw new NotModelled('a call without a name');
  // busybox uses the search path only with resolv.conf's server, and for names without dots.
  const search = tool === 'nslookup' || (server === '' && !name.includes('.'));
  return lookup(tool, name, types, { server, port: 53, line, short: false, search });
}

function dig(argv: readonly string[]): LookupRequest {
  let server = '';
  let port = 53;
  let short = false;
  let search = false;
  let answerOnly = false;
  let type = 'A';
  let name: string | undefined;
  const words = [...argv];
  for (let w = words.shift(); w !== undefined; w = words.shift()) {
    if (w.startsWith('@')) server = w.slice(1);
    else if (w === '-p') port = Number(words.shift() ?? '');
    else if (w === '+short') short = true;
    else if (w === '+noall' && argv.includes('+answer')) continue;
    else if (w === '+answer') answerOnly = argv.includes('+noall');
    else if (w === '+search') search = true;
    else if (w === '-x') {
      name = `${reverseName(words.shift() ?? '')}.`;
      type = 'PTR';
    } else if (w === '-t') type = (words.shift() ?? '').toUpperCase();
    else if (w.startsWith('+') || w.startsWith('-')) throw new NotModelled(`option ${w}`);
    else if (name !== undefined || TYPES.has(w.toUpperCase())) type = w.toUpperCase();
    else name = w;
  }
  if (name === undefined) throw new NotModelled('a call without a name');
  return lookup('dig', name, [type], {
    server,
    port,
    line: argv.join(' '),
    short,
    search,
    answerOnly,
  });
}

/** Parses the arguments of `dig` or `nslookup`. Throws `ToolError`. */
export function parseLookup(tool: LookupRequest['tool'], args: readonly string[]): LookupRequest {
  return tool === 'dig' ? dig(args) : nslookup(args, tool);
}
