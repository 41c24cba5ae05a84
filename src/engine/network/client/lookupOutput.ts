import { dateText } from '../../sim/dateText.ts';
import { hashHex, hashString } from '../../sim/hash.ts';
import type { DnsRecord } from '../dns/Dns.ts';
import { messageSize } from '../dns/messageSize.ts';
import type { ClientOutput } from './clientProgram.ts';
import type { LookupRequest } from './NetRequest.ts';
import type { Asked, Finding } from './NetTask.ts';

function recordLines(r: DnsRecord): readonly string[] {
  const name = r.name.replace(/\.$/, '');
  switch (r.type) {
    case 'A':
    case 'AAAA':
      return [`Name:\t${name}`, `Address: ${r.data}`];
    case 'SRV':
      return [`${name}\tservice = ${r.data}`];
    case 'CNAME':
      return [`${name}\tcanonical name = ${r.data}`];
    default:
      return [`${name}\tname = ${r.data}`];
  }
}

/** Formats the output of BIND's nslookup. */
export function nslookupOutput(r: LookupRequest, f: Finding): ClientOutput {
  const server = `${f.server}#${r.port}`;
  const timedOut = `;; communications error to ${server}: timed out\n`;
  if (f.outcome === 'dns timeout') {
    const text = `${timedOut}${timedOut};; no servers could be reached\n\n`;
    return { stdout: text, stderr: '', exit: 1 };
  }
  const head = [`Server:\t\t${f.server}`, `Address:\t${server}`, ''];
  const last = f.asked.at(-1);
  if (f.outcome !== 'ok' || !last) {
    const code = last?.answer.rcode ?? 'NXDOMAIN';
    const text =
      code === 'NOERROR'
        ? `*** Can't find ${r.name}: No answer`
        : `** server can't find ${r.name}: ${code}`;
    return { stdout: `${[...head, text, ''].join('\n')}\n`, stderr: '', exit: 1 };
  }
  const records = f.asked.filter((a) => a.name === last.name).flatMap((a) => a.answer.answers);
  // An alias is printed once, although both answers contain it.
  const lines = [...new Set(records.map((x) => recordLines(x).join('\n')))];
  return { stdout: `${[...head, ...lines, ''].join('\n')}\n`, stderr: '', exit: 0 };
}

/** Aligns words to columns with tabs; uses one space when the line is already past a column. */
function columns(words: readonly (readonly [column: number, word: string])[]): string {
  let line = '';
  let used = 0;
  for (const [column, word] of words) {
    const tabs = Math.ceil((column - used) / 8);
    if (tabs > 0) line += '\t'.repeat(tabs);
    else if (line !== '') line += ' ';
    used = (tabs > 0 || line === '' ? column : used + 1) + word.length;
    line += word;
  }
  return line;
}

function recordLine(r: DnsRecord): string {
  return columns([
    [0, r.name],
    [24, String(r.ttl)],
    [32, 'IN'],
    [40, r.type],
    [48, r.data],
  ]);
}

function section(name: string, records: readonly DnsRecord[]): readonly string[] {
  return records.length === 0 ? [] : [`;; ${name} SECTION:`, ...records.map(recordLine), ''];
}

const MDNS = [
  ';; WARNING: .local is reserved for Multicast DNS',
  ';; You are currently testing what happens when an mDNS query is leaked to DNS',
];

function digAnswer(asked: Asked, r: LookupRequest, server: string): string {
  const { name, type, answer, us, id, at: when } = asked;
  const { answers, authority = [] } = answer;
  const counts = `QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: ${authority.length}, ADDITIONAL: 1`;
  const cookie = hashHex(hashString(`${id} ${name}`));
  const lines = [
    '',
    `; <<>> DiG 9.20.10 <<>> ${r.line}`,
    ';; global options: +cmd',
    ';; Got answer:',
    ...(name.endsWith('.local') ? MDNS : []),
    `;; ->>HEADER<<- opcode: QUERY, status: ${answer.rcode}, id: ${id}`,
    `;; flags: qr aa rd; ${counts}`,
    ';; WARNING: recursion requested but not available',
    '',
    ';; OPT PSEUDOSECTION:',
    '; EDNS: version: 0, flags:; udp: 1232',
    `; COOKIE: ${cookie} (echoed)`,
    ';; QUESTION SECTION:',
    columns([
      [0, `;${name}.`],
      [32, 'IN'],
      [40, type],
    ]),
    '',
    ...section('ANSWER', answers),
    ...section('AUTHORITY', authority),
    `;; Query time: ${Math.round(us / 1000)} msec`,
    `;; SERVER: ${server}#${r.port}(${server}) (UDP)`,
    `;; WHEN: ${dateText(when).replace(/ {2}(\d) /, ' 0$1 ')}`,
    `;; MSG SIZE  rcvd: ${messageSize(name, answer)}`,
    '',
  ];
  return `${lines.join('\n')}\n`;
}

/** Formats dig's output. */
export function digOutput(r: LookupRequest, f: Finding): ClientOutput {
  const last = f.asked.at(-1);
  if (!last) {
    const text = `;; communications error to ${f.server}#${r.port}: timed out\n;; no servers could be reached\n`;
    return { stdout: text, stderr: '', exit: 9 };
  }
  if (r.short || r.answerOnly) {
    const data = last.answer.answers.map((a) => `${r.short ? a.data : recordLine(a)}\n`).join('');
    return { stdout: data, stderr: '', exit: 0 };
  }
  return { stdout: digAnswer(last, r, f.server), stderr: '', exit: 0 };
}
