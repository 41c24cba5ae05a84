import { subjectValues } from '../../api/certificates/placeholders.ts';
import type { CertificateProblem } from '../../api/certificates/verify.ts';
import { coversName } from '../../api/certificates/verify.ts';
import { formatTime } from '../../shell/text/formatTime.ts';
import type { Handshake } from '../tls/handshake.ts';
import { UNKNOWN_CERTIFICATE } from '../tls/handshake.ts';
import type { HttpRequest } from './NetRequest.ts';
import type { Finding } from './NetTask.ts';
import { urlHost } from './urlHost.ts';
import { isNumericHost } from '../../go/ip.ts';

// What curl 8.14 with OpenSSL and GNU Wget 1.21 with GnuTLS print about a handshake.

type VerifyError = readonly [code: number, text: string];

const VERIFY_ERRORS: Readonly<Partial<Record<CertificateProblem, VerifyError>>> = {
  notYetValid: [9, 'certificate is not yet valid'],
  expired: [10, 'certificate has expired'],
  selfSigned: [18, 'self-signed certificate'],
  selfSignedRoot: [19, 'self-signed certificate in certificate chain'],
  unknownIssuer: [20, 'unable to get local issuer certificate'],
  issuerNotCA: [79, 'invalid CA certificate'],
};

/** Follows curl's error 60. */
export const CURL_ADVICE = `More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.
`;

/** Returns OpenSSL's errors for the problems of a chain. It does not check names. */
export function verifyErrors(problems: readonly CertificateProblem[]): readonly VerifyError[] {
  return problems.map((problem) => VERIFY_ERRORS[problem]).filter((error) => error !== undefined);
}

/** Formats a time in µs as OpenSSL does. */
export const opensslTime = (us: number): string => formatTime('%b %e %T %Y GMT', us);

/** Formats `/CN=a/O=b` with another separator. */
export const nameText = (name: string, separator = ', '): string =>
  name.slice(1).replace(/\/(?=\w+=)/g, separator);

/** Returns whether a request has ended between its connection and its first line. */
export function endsInHandshake(r: HttpRequest, f: Finding): boolean {
  if (f.handshake) return f.handshake.failure !== undefined;
  return r.handshake !== undefined && /^(?:closed|reset)$/.test(f.outcome);
}

/** Returns the line that follows a client's refusal of a certificate which is only a placeholder. */
export function placeholderNote({ handshake }: Finding, option: string): string {
  const isRefused = handshake?.failure && handshake.served?.pem === UNKNOWN_CERTIFICATE.pem;
  return isRefused
    ? `not modelled: the certificate of this server; ${option} skips the check\n`
    : '';
}

/** Returns OpenSSL's error for a handshake that has brought no certificate. */
export function opensslError({ handshake }: Finding): string {
  if (handshake?.failure === 'plain') return 'error:0A00010B:SSL routines::wrong version number';
  return handshake
    ? 'error:0A000458:SSL routines::tlsv1 unrecognized name'
    : 'error:0A000126:SSL routines::unexpected eof while reading';
}

const hasHostNames = ({ chain }: Handshake): boolean =>
  chain[0]!.names.some((name) => /^(?:DNS|IP):/.test(name));

const kindOf = (host: string): string => (isNumericHost(host) ? 'ipv4 address' : 'hostname');

/** Returns curl's exit code and message when `endsInHandshake` holds. */
export function curlTlsError(r: HttpRequest, f: Finding): readonly [number, string] {
  const { handshake: h } = f;
  if (f.outcome === 'reset') return [35, 'Recv failure: Connection reset by peer'];
  if (!h?.served) return [35, `TLS connect error: ${opensslError(f)}`];
  const [error] = verifyErrors(h.problems);
  if (error) return [60, `SSL certificate problem: ${error[1]}`];
  const host = urlHost(r);
  if (hasHostNames(h))
    return [
      60,
      `SSL: no alternative certificate subject name matches target ${kindOf(host)} '${host}'`,
    ];
  const name = subjectValues(h.chain[0]!, 'CN').at(-1);
  return name === undefined
    ? [60, 'SSL: unable to obtain common name from peer certificate']
    : [60, `SSL: certificate subject name '${name}' does not match target hostname '${host}'`];
}

function certificateLines(r: HttpRequest, h: Handshake): readonly string[] {
  const leaf = h.chain[0]!;
  const host = urlHost(r);
  const head = [
    'Server certificate:',
    ` subject: ${nameText(leaf.subject, '; ')}`,
    ` start date: ${opensslTime(leaf.from)}`,
    ` expire date: ${opensslTime(leaf.until)}`,
  ];
  if (h.failure)
    return hasHostNames(h)
      ? [...head, ` subjectAltName does not match ${kindOf(host)} ${host}`]
      : head;
  const name = coversName(leaf, host);
  const match = name
    ? ` subjectAltName: host "${host}" matched cert's ${isNumericHost(host) ? 'IP address!' : `"${name}"`}`
    : ` common name: ${subjectValues(leaf, 'CN').at(-1)} (matched)`;
  const [error] = verifyErrors(h.problems);
  return [
    ...head,
    ...(r.trust?.insecure ? [] : [match]),
    ` issuer: ${nameText(leaf.issuer, '; ')}`,
    ` SSL certificate verify ${error ? `result: ${error[1]} (${error[0]}), continuing anyway` : 'ok'}.`,
  ];
}

/** Returns the lines of `curl -v` about a handshake, without those about keys and most records. */
export function curlTlsTalk(r: HttpRequest, { handshake: h }: Finding): readonly string[] {
  const record = (way: string, name: string): string => `TLSv1.3 (${way}), TLS handshake, ${name}:`;
  const hello = ['ALPN: curl offers h2,http/1.1', record('OUT', 'Client hello (1)')];
  if (!h?.served) return hello;
  const got = [...hello, record('IN', 'Server hello (2)'), record('IN', 'Certificate (11)')];
  if (h.failure && verifyErrors(h.problems).length > 0) return got;
  return [
    ...got,
    'SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384',
    'ALPN: server accepted http/1.1',
    ...certificateLines(r, h),
  ];
}

/** Returns what GNU's wget prints about a handshake. */
export function wgetTlsLog(r: HttpRequest, f: Finding): string {
  const { served, failure, problems = [] } = f.handshake ?? {};
  if (!served) {
    const alert = `A TLS fatal alert has been received.\nGnuTLS: received alert [112]: The server name sent was not recognized`;
    const other = failure
      ? 'An unexpected TLS packet was received.'
      : 'The TLS connection was non-properly terminated.';
    const text = `GnuTLS: ${failure === 'alert' ? alert : other}\nUnable to establish SSL connection.\n`;
    return endsInHandshake(r, f) ? text : '';
  }
  const host = `'${urlHost(r)}'`;
  const about = `${r.trust?.insecure ? 'WARNING' : 'ERROR'}: The certificate of ${host}`;
  const lines = problems.map((problem) => {
    if (problem === 'expired') return `${about} has expired.\nThe certificate has expired\n`;
    if (problem === 'notYetValid')
      return `${about} is not yet activated.\nThe certificate has not yet been activated\n`;
    if (problem === 'wrongName') return `The certificate's owner does not match hostname ${host}\n`;
    return `${about} doesn't have a known issuer.\n`;
  });
  const head = verifyErrors(problems).length > 0 ? `${about} is not trusted.\n` : '';
  return head + lines.join('') + placeholderNote(f, '--no-check-certificate');
}
