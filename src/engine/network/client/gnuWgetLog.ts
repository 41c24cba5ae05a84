import { byteLength } from '../../go/bytes.ts';
import { formatTime } from '../../shell/text/formatTime.ts';
import { SECOND } from '../../sim/time.ts';
import type { HttpResponse } from '../sockets/PodServers.ts';
import { responseHead, statusText } from './fetchOutput.ts';
import type { HttpRequest } from './NetRequest.ts';
import type { Finding } from './NetTask.ts';
import { endsInHandshake, wgetTlsLog } from './tlsOutput.ts';
import { failureReason, isUnresolved } from './tools/NetAccess.ts';

// The messages of GNU Wget 1.21 in the C locale.

/** Bytes in a dot, and in a line of dots. */
const DOT = 1024;
const DOT_LINE = 50 * DOT;

/** Formats a time in µs since 1970 as wget does. */
export const logTime = (us: number): string => formatTime('%Y-%m-%d %H:%M:%S', us);

/** Returns whether an attempt ended before it had a connection. */
export function isUnconnected({ outcome, connectedUs }: Finding): boolean {
  return /^(refused|unreachable)$/.test(outcome) || (outcome === 'timeout' && connectedUs === 0);
}

/** Returns the lines of one attempt, up to its status or the reason of its failure. */
export function attemptLog(r: HttpRequest, f: Finding): string {
  const isName = r.host !== f.ip;
  const name = `${r.host} (${r.host})`;
  if (isUnresolved(f)) return `Resolving ${name}... failed: ${failureReason(f)}.\n`;
  const connecting = isName
    ? `Resolving ${name}... ${f.ip}\nConnecting to ${name}|${f.ip}|:${r.port}... `
    : `Connecting to ${f.ip}:${r.port}... `;
  if (isUnconnected(f)) return `${connecting}failed: ${failureReason(f)}.\n`;
  const connected = `${connecting}connected.\n${wgetTlsLog(r, f)}`;
  if (endsInHandshake(r, f)) return connected;
  const sent = `${connected}HTTP request sent, awaiting response... `;
  if (f.response) return `${sent}${r.include ? '' : statusText(f.response)}\n`;
  const error =
    f.outcome === 'closed' ? 'No data received' : `Read error (${failureReason(f)}) in headers`;
  return `${sent}${error}.\n`;
}

/** Returns the indented head of a response, for `-S`. */
export function headLog(response: HttpResponse): string {
  return responseHead(response).slice(0, -1).replace(/.*\n/g, '  $&');
}

/** Divides by 1024 until the number is below it. Returns the number and its prefix. */
function scaled(n: number): readonly [value: number, prefix: string] {
  let [value, power] = [n, 0];
  for (; value >= 1024 && power < 3; power++) value /= 1024;
  return [value, ['', 'K', 'M', 'G'][power]!];
}

/** Returns the line with a body's length and type. */
export function lengthLog({ body, headers }: HttpResponse): string {
  const bytes = byteLength(body);
  const [value, prefix] = scaled(bytes);
  const short = prefix && ` (${value.toFixed(value < 10 ? 1 : 0)}${prefix})`;
  const type = headers?.['Content-Type']?.split(';')[0];
  return `Length: ${bytes}${short}${type ? ` [${type}]` : ''}\n`;
}

function dots(bytes: number, rate: string): string {
  let text = '';
  for (let from = 0; from <= bytes; from += DOT_LINE) {
    const end = Math.min(from + DOT_LINE, bytes);
    const marks = '.'.repeat(Math.floor((end - from) / DOT)).padEnd(50);
    const percent = String(Math.floor((100 * end) / (bytes || 1))).padStart(3);
    const isLast = from + DOT_LINE > bytes;
    text += `${String(from / DOT).padStart(6)}K${marks.replace(/.{10}/g, ' $&')}${percent}% ${rate.padStart(5)}${isLast ? '=' : ' '}0s\n`;
  }
  return text;
}

function bar(file: string, bytes: number): string {
  const [value, prefix] = scaled(bytes);
  const size = prefix ? value.toFixed(2) + prefix : String(bytes);
  const name = (file.split('/').at(-1) || '-').slice(0, 19).padEnd(19);
  return `${name} 100%[${'='.repeat(19)}>] ${size.padStart(7)}  --.-KB/s    in 0s      \n`;
}

/** Returns the progress and the closing line of a download into `file`; '' is standard output. */
export function savedLog(
  file: string,
  { response, totalUs, connectedUs }: Finding,
  { now, isTerminal }: { readonly now: number; readonly isTerminal: boolean },
): string {
  const bytes = byteLength(response!.body);
  const [value, prefix] = scaled((bytes * SECOND) / Math.max(1, totalUs - connectedUs));
  const rate = value.toFixed(value >= 99.95 ? 0 : value >= 9.995 ? 1 : 2);
  const progress = isTerminal ? bar(file, bytes) : dots(bytes, rate + prefix);
  const where = file === '' ? 'written to stdout' : `'${file}' saved`;
  return `\n${progress}\n${logTime(now)} (${rate} ${prefix}B/s) - ${where} [${bytes}/${bytes}]\n\n`;
}
