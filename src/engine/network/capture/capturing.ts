import type { CaptureRequest } from '../client/NetRequest.ts';
import type { Source } from '../client/NetTask.ts';
import type { Then } from '../client/Then.ts';
import type { DnsAnswer } from '../dns/Dns.ts';
import { wiringOf } from '../interfaces/namespaceOf.ts';
import { passageOf } from '../interfaces/passageOf.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import type { Fabric } from '../path/Fabric.ts';
import type { Flight } from '../path/Flight.ts';
import type { Flag } from '../path/stateAfter.ts';
import type { HttpArrived, Returned } from '../sockets/messages.ts';
import { reasonPhrase } from '../sockets/reasonPhrase.ts';

/** A packet's role, its label in the trace, and what its receiver gets. */
export interface Content extends Partial<HttpArrived>, Partial<Returned> {
  readonly flag: Flag;
  readonly verb: string;
}

const SUMMARY_MAX = 400;

/** tcpdump decodes HTTP on these. */
const HTTP_PORTS = new Set([80, 8080]);

const CONTROL_FLAGS = new Map([
  ['SYN', 'S'],
  ['SYN-ACK', 'S.'],
  ['RST', 'R.'],
  ['FIN', 'F.'],
]);
const DNS_CODES: Readonly<Record<string, string>> = {
  NXDOMAIN: 'NXDomain',
  SERVFAIL: 'ServFail',
  REFUSED: 'Refused',
};

function tcpSummary({ sport, dport }: Tuple, { flag, verb, response, tls }: Content): string {
  const control = CONTROL_FLAGS.get(verb);
  if (control) return `Flags [${control}], length 0`;
  const flags = `Flags [${flag === 'close' ? 'F' : ''}P.]`;
  if (tls || !(HTTP_PORTS.has(sport) || HTTP_PORTS.has(dport))) return flags;
  if (response?.status)
    return `${flags}: HTTP: HTTP/1.1 ${response.status} ${reasonPhrase(response.status)}`;
  return verb.includes(' /') ? `${flags}: HTTP: ${verb} HTTP/1.1` : flags;
}

function dnsSummary({ rcode, answers }: DnsAnswer): string {
  return DNS_CODES[rcode] ?? (answers.map((r) => `${r.type} ${r.data}`).join(', ') || 'no records');
}

function summaryOf(packet: Tuple, content: Content): string {
  const { verb, echo, question, answer, why } = content;
  const { protocol, src, sport, dport } = packet;
  if (protocol === 'tcp') return tcpSummary(packet, content);
  if (protocol === 'icmp')
    return `ICMP ${verb}, id ${dport || sport}${echo ? `, seq ${echo.sequence}, length ${echo.bytes}` : ''}`;
  if (why) return `ICMP ${src} udp port ${sport} unreachable`;
  if (answer) return dnsSummary(answer);
  return question ? verb.replace(/\.?$/, '.') : 'UDP';
}

/** Offers a packet that is sent now to the captures at each interface on its way. */
export function offerToCaptures(
  fabric: Fabric,
  flight: Flight,
  content: Content,
  now: number,
): void {
  for (const sighting of passageOf(fabric, flight)) {
    const { packet: sent, ttl, macs } = sighting.inner ?? sighting;
    const summary = summaryOf(sent, content).slice(0, SUMMARY_MAX);
    // The error for a closed UDP port travels as a reply of its flow.
    const isError = content.why && sent.protocol === 'udp';
    const packet: Tuple = isError ? { ...sent, protocol: 'icmp' } : sent;
    const seen = sighting.inner ? { inner: { packet, ttl, macs } } : { packet };
    const at = now + Math.round(sighting.at);
    fabric.byName(sighting.machine)!.kernel.captures.add({ ...sighting, ...seen, at, summary });
  }
}

/** Passes tcpdump's request to its kernel, if its network namespace has the device. */
export function readCapture(
  fabric: Fabric,
  request: CaptureRequest,
  { source, then }: { readonly source: Source; readonly then: Then },
  id: number,
): number {
  const m = fabric.byName(source.machine)!;
  const pod = source.from === 'pod' ? source.ip : '';
  const { device, closes } = request;
  const exists =
    device === 'any' || wiringOf(fabric, m, pod).devices.some((d) => d.name === device);
  if (closes) m.kernel.captures.close((capture) => capture.id === request.id);
  if (exists && !closes) m.kernel.captures.read(request, pod, then, id);
  else m.kernel.captures.answer(then);
  return id;
}
