import type { HttpRequestLine, HttpResponse } from '../sockets/PodServers.ts';
import type { DnsAnswer, DnsQuestion } from './Dns.ts';
import { DNS_TYPES } from './Dns.ts';

// On a TCP connection a DNS message is the body of one request or response, as for the databases.

const SERVER = 'dns';

/** Returns the request that carries a query. */
export function tcpQuery(
  question: DnsQuestion,
): Required<Omit<HttpRequestLine, 'tls' | 'serverName'>> {
  const headers = { Protocol: `${question.type}? ${question.name}` };
  return { method: 'POST', path: '/', headers, body: question.edns ? 'edns' : '' };
}

/** Returns the query in a request; undefined for any other data. */
export function questionIn({ headers, body }: HttpRequestLine): DnsQuestion | undefined {
  const [word, name] = headers['Protocol']?.split('? ') ?? [];
  const type = DNS_TYPES.find((t) => t === word);
  return type && name !== undefined ? { name, type, edns: body === 'edns' } : undefined;
}

/** Returns the response that carries an answer. */
export function tcpAnswer(answer: DnsAnswer): HttpResponse {
  return { status: 200, server: SERVER, body: JSON.stringify(answer) };
}

/** Returns the answer in a response; undefined when another server has responded. */
export function answerIn(response: HttpResponse | undefined): DnsAnswer | undefined {
  return response?.server === SERVER ? (JSON.parse(response.body) as DnsAnswer) : undefined;
}
