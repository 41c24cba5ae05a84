import { readCertificates } from '../../../engine/api/certificates/readPem.ts';
import type { Ingress } from '../../../engine/api/networking/ingress/fields.ts';
import type { ClientRef, HttpArrived, Returned } from '../../../engine/network/sockets/messages.ts';
import { hasArrived } from '../../../engine/network/sockets/resend.ts';
import { isClientHello, NO_CERTIFICATE } from '../../../engine/network/tls/handshake.ts';
import { ingressFor } from '../../../engine/operations/outsideHosts.ts';
import type { JourneyTls, Stop } from '../../../protocol/journey.ts';
import type { Connection } from '../../simulated/connections.ts';
import type { Parties, Server } from './Parties.ts';
import { keyOfKind } from './Parties.ts';

/** Returns the handshake of a connection; undefined without one, or while it has no answer. */
export function handshakeOn(c: Connection | undefined): JourneyTls | undefined {
  const sent = (c?.data ?? []).map((p) => p.flight.payload as Partial<HttpArrived> | undefined);
  const hello = sent.find((p) => p?.headers && isClientHello(p as HttpArrived));
  const replies = c?.replies.filter((p) => hasArrived(p.flight)) ?? [];
  const response = replies
    .map((p) => (p.flight.payload as Returned | undefined)?.response)
    .find(Boolean);
  if (!hello || !response) return undefined;
  const { serverName = '' } = hello;
  const { pem = '', secret = '' } = response.certificate ?? {};
  const facts = { serverName, pem, secret, chain: readCertificates(pem) };
  if (pem === '') {
    const result = response.body === NO_CERTIFICATE.body ? 'noCertificate' : 'plain';
    return { ...facts, result, problems: [] };
  }
  const { problems = [], refuses }: Partial<ClientRef> = sent.at(-1)?.client ?? {};
  const result = refuses ? 'refused' : problems.length > 0 ? 'unchecked' : 'trusted';
  return { ...facts, result, problems };
}

/** Returns the Ingress that decides about a host's TLS. Its `tls` also covers the paths of other Ingresses. */
export function tlsIngress(all: readonly Ingress[], host: string): Ingress | undefined {
  const secured = all.filter(({ spec }) => spec?.tls?.length);
  return ingressFor(secured, host) ?? ingressFor(all, host);
}

/** Returns the stop at the server that has answered a handshake. */
export function tlsStop(parties: Parties, server: Server, c: Connection): Stop | undefined {
  const tls = handshakeOn(c);
  if (!tls) return undefined;
  const { result, serverName, secret, chain, problems } = tls;
  const ingress =
    server.ingresses && (tlsIngress(parties.ingresses(), serverName) ?? server.ingresses[0]);
  const at = ingress ? keyOfKind('Ingress', ingress) : server.key;
  const subject = chain[0]?.subject.replace(/.*\/CN=([^/]*).*/, '$1') ?? '';
  const isLast = result !== 'trusted' && result !== 'unchecked';
  return {
    code: result === 'refused' ? `tls.${problems[0]!}` : `tls.${result}`,
    at,
    params: { name: subject, host: serverName || c.sent.dst, port: c.sent.dport, secret },
    ...(ingress && { field: { object: at, path: ['spec', 'tls'] } }),
    ...(isLast && { last: true }),
  };
}
