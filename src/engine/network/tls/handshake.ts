import type { Certificate, ServedCertificate } from '../../api/certificates/Certificate.ts';
import { AUTHORITY_PEM, toPem } from '../../api/certificates/placeholders.ts';
import { readCertificates } from '../../api/certificates/readPem.ts';
import type { CertificateProblem } from '../../api/certificates/verify.ts';
import { certificateProblems } from '../../api/certificates/verify.ts';
import type { HttpRequest } from '../client/NetRequest.ts';
import { urlHost } from '../client/urlHost.ts';
import type { HttpRequestLine, HttpResponse } from '../sockets/PodServers.ts';
import { PLACEHOLDER_CERTIFICATE } from '../../api/core/serviceaccount/token.ts';
import { isNumericHost } from '../../go/ip.ts';

const CLIENT_HELLO = 'ClientHello';

/** The result of a handshake for its client. */
export interface Handshake {
  /** `plain`: the server does not use TLS. `alert`: it has no certificate for the name. */
  readonly failure?: 'plain' | 'alert' | 'certificate';
  readonly served?: ServedCertificate;
  /** The server's certificate comes first. */
  readonly chain: readonly Certificate[];
  /** They are found also for a client that ignores them. */
  readonly problems: readonly CertificateProblem[];
}

/** The answer of a plain HTTP server to TLS. */
export const NO_HANDSHAKE: HttpResponse = {
  status: 0,
  server: '',
  body: 'HTTP/1.1 400 Bad Request',
};

/** The alert of a server that has no certificate for a name. */
export const NO_CERTIFICATE: HttpResponse = { status: 0, server: '', body: 'unrecognized name' };

const UNKNOWN = '/CN=not modelled: the certificate of this server';

/** Stands in for the certificate of a program whose TLS settings are not read. */
export const UNKNOWN_CERTIFICATE: ServedCertificate = {
  pem: toPem('CERTIFICATE', { key: UNKNOWN, subject: UNKNOWN, issuer: UNKNOWN, until: 4e15 }),
};

/** Returns what a client asks for by SNI, which takes no address. */
export function serverNameOf(request: HttpRequest): Pick<HttpRequestLine, 'serverName'> {
  const host = urlHost(request);
  return isNumericHost(host) ? {} : { serverName: host.toLowerCase().replace(/\.$/, '') };
}

/** Returns the message with which a client begins. The handshake is one round trip. */
export function clientHello(request: HttpRequest): HttpRequestLine {
  return { path: '', headers: { Protocol: CLIENT_HELLO }, tls: true, ...serverNameOf(request) };
}

/** Returns whether a message begins a handshake. */
export function isClientHello({ path, headers }: HttpRequestLine): boolean {
  return path === '' && headers['Protocol'] === CLIENT_HELLO;
}

/** Returns the answer of a server that has chosen a certificate. */
export function serverHello(certificate: ServedCertificate): HttpResponse {
  return { status: 100, server: '', body: '', certificate };
}

/** Judges a server's answer to `clientHello`. `podAuthority` is the text that represents the cluster's authority in Pods. */
export function judgeHandshake(
  request: HttpRequest,
  { certificate: served, body }: HttpResponse,
  now: number,
  podAuthority = AUTHORITY_PEM,
): Handshake {
  const chain = readCertificates(served?.pem ?? '');
  if (!served || chain.length === 0) {
    const failure = served || body === NO_CERTIFICATE.body ? 'alert' : 'plain';
    return { failure, chain, problems: [] };
  }
  const authorities = [podAuthority, PLACEHOLDER_CERTIFICATE].reduce(
    (pem, other) => pem.replace(other.trim(), AUTHORITY_PEM),
    request.trust?.authorities ?? '',
  );
  const problems = certificateProblems(chain, urlHost(request), now, {
    ...request.trust,
    authorities,
  });
  const isRefused = problems.length > 0 && !request.trust?.insecure;
  return { ...(isRefused && { failure: 'certificate' }), served, chain, problems };
}
