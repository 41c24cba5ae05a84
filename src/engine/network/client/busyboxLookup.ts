import type { DnsRecord } from '../dns/Dns.ts';
import type { ClientOutput } from './clientProgram.ts';
import type { LookupRequest } from './NetRequest.ts';
import type { Asked, Finding } from './NetTask.ts';

function recordLine(r: DnsRecord): string {
  const [name, data] = [r.name, r.data].map((x) => x.replace(/\.$/, ''));
  switch (r.type) {
    case 'A':
    case 'AAAA':
      return `Name:\t${name}\nAddress: ${data}\n`;
    case 'CNAME':
      return `${name}\tcanonical name = ${data}\n`;
    case 'SRV':
      return `${name}\tservice = ${data}\n`;
    default:
      return `${name}\tname = ${data}\n`;
  }
}

function answerText({ name, answer }: Asked): string {
  if (answer.rcode !== 'NOERROR') return `** server can't find ${name}: ${answer.rcode}\n`;
  return answer.answers.map(recordLine).join('');
}

/**
 * Formats the output of busybox's nslookup: the answer to each query, including nonexistent names
 * of the search path. Checked against busybox 1.35.
 */
export function busyboxOutput(r: LookupRequest, f: Finding): ClientOutput {
  if (f.outcome === 'dns timeout') {
    const stdout = ';; connection timed out; no servers could be reached\n\n';
    return { stdout, stderr: '', exit: 1 };
  }
  const head = `Server:\t\t${f.server}\nAddress:\t${f.server}:${r.port}\n\n`;
  const stdout = head + f.asked.map((a) => `${answerText(a)}\n`).join('');
  const failed = f.asked.some((a) => a.answer.rcode !== 'NOERROR');
  return { stdout, stderr: '', exit: failed ? 1 : 0 };
}
