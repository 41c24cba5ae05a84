import type { Finding } from '../../NetTask.ts';
import { failureReason, isUnresolved } from '../NetAccess.ts';
import type { Netcat } from './parseNetcat.ts';
import { serviceName } from './parseNetcat.ts';

/** musl's texts where they differ from glibc's. */
const MUSL: Readonly<Record<string, string>> = {
  'No route to host': 'Host is unreachable',
  'Connection timed out': 'Operation timed out',
  'Name or service not known': 'Name does not resolve',
  'Temporary failure in name resolution': 'Try again',
  'Operation now in progress': 'Operation in progress',
  'Cannot assign requested address': 'Address not available',
  'Address already in use': 'Address in use',
};

/** Returns the text of an error as the image's C library has it. */
export function errorText({ isAlpine }: Pick<Netcat, 'isAlpine'>, text: string): string {
  return isAlpine ? (MUSL[text] ?? text) : text;
}

function openBsdText(nc: Netcat, host: string, port: number, f: Finding): string {
  const { options: o, udp } = nc;
  const reason = errorText(nc, failureReason(f));
  if (isUnresolved(f)) return `nc: getaddrinfo for host "${host}" port ${port}: ${reason}\n`;
  const peer = host === f.ip ? host : `${host} (${f.ip})`;
  if (f.outcome === 'ok') {
    const service = `${udp ? 'udp' : 'tcp'}/${o.has('n') ? '*' : serviceName(port, udp)}`;
    const isShown = o.has('v') || (o.has('z') && nc.isAlpine);
    return isShown ? `Connection to ${peer} ${port} port [${service}] succeeded!\n` : '';
  }
  // Only the connect hook can make connect() fail for UDP.
  const isHooked = f.outcome === 'unreachable' && f.failure?.is === 'noEndpoints';
  if (!o.has('v') || (udp && !isHooked)) return '';
  const isOwnLimit = f.outcome === 'timeout' && nc.waitUs > 0;
  const end = isOwnLimit
    ? `timed out: ${errorText(nc, 'Operation now in progress')}`
    : `failed: ${reason}`;
  return `nc: connect to ${peer} port ${port} (${udp ? 'udp' : 'tcp'}) ${end}\n`;
}

/** A refusal is reported only from `-vv` on. */
function busyboxText(nc: Netcat, host: string, port: number, f: Finding): string {
  if (isUnresolved(f)) return `nc: bad address '${host}'\n`;
  const peer = `${nc.options.operands[0]} (${f.ip}:${port})`;
  if (nc.options.values('v').length < (f.outcome === 'refused' ? 2 : 1)) return '';
  return f.outcome === 'ok'
    ? `${peer} open\n`
    : `nc: ${peer}: ${errorText(nc, failureReason(f))}\n`;
}

function ncatText(nc: Netcat, host: string, port: number, f: Finding): string {
  const reason = errorText(nc, failureReason(f));
  if (isUnresolved(f)) return `Ncat: Could not resolve hostname "${host}": ${reason}. QUITTING.\n`;
  const isVerbose = nc.options.has('v');
  if (f.outcome === 'ok') return isVerbose ? `Ncat: Connected to ${f.ip}:${port}.\n` : '';
  if (nc.options.has('z') && !isVerbose) return '';
  return `Ncat: ${f.outcome === 'timeout' ? 'TIMEOUT' : reason}.\n`;
}

/** Returns what a client prints when it has tried to connect. */
export function connectionText(nc: Netcat, host: string, port: number, f: Finding): string {
  if (nc.program === 'openbsd') return openBsdText(nc, host, port, f);
  if (nc.program === 'busybox') return busyboxText(nc, host, port, f);
  if (nc.program === 'ncat') return ncatText(nc, host, port, f);
  if (isUnresolved(f)) return `telnet: bad address '${host}'\n`;
  if (f.outcome === 'ok') return `Connected to ${host}\n`;
  return `telnet: can't connect to remote host (${f.ip}): ${failureReason(f)}\n`;
}

/** Returns what a client prints when its open connection is reset. */
export function resetText({ program, options }: Netcat): string {
  if (program === 'ncat') return 'Ncat: Connection reset by peer.\n';
  if (program === 'telnet') return 'Connection closed by foreign host\n';
  const isShown = program === 'busybox' && options.values('v').length > 1;
  return isShown ? 'nc: net read: Connection reset by peer\n' : '';
}
