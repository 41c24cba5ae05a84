import type { Certificate } from './Certificate.ts';
import { namesOfType } from './Certificate.ts';
import { subjectValues } from './placeholders.ts';
import { readCertificates } from './readPem.ts';
import { isNumericHost } from '../../go/ip.ts';

/** Why a client refuses a certificate. The first four mean that it is not trusted. */
export type CertificateProblem =
  | 'selfSigned'
  | 'selfSignedRoot'
  | 'unknownIssuer'
  | 'issuerNotCA'
  | 'expired'
  | 'notYetValid'
  | 'wrongName'
  /** Only the subject's common name matches, which Go and browsers ignore. */
  | 'commonNameOnly';

/** How a client judges certificates. By default it trusts none: no public authority is modelled. */
export interface Trust {
  /** PEM of the certificates that it trusts. */
  readonly authorities?: string;
  /** It goes on whatever the problems are. */
  readonly insecure?: boolean;
  /** Unlike curl, it ignores the common name. */
  readonly needsAlternativeNames?: boolean;
}

/** Certificates after this many in a chain are ignored. */
const CHAIN_MAX = 10;

/** A wildcard represents the whole first label, and needs two more. */
function matches(pattern: string, host: string): boolean {
  const [name, wanted] = [pattern, host].map((text) => text.toLowerCase().replace(/\.$/, ''));
  return name === wanted || (/^\*\..+\./.test(name!) && name === wanted!.replace(/^[^.]+/, '*'));
}

/** Returns the alternative name that covers a host name or an address. Models: RFC 6125 */
export function coversName(certificate: Certificate, host: string): string | undefined {
  return isNumericHost(host)
    ? namesOfType(certificate, 'IP').find((ip) => ip === host)
    : namesOfType(certificate, 'DNS').find((name) => matches(name, host));
}

/** Returns whether a certificate has no names for hosts, and its common name matches. */
export function coversByCommonName(certificate: Certificate, host: string): boolean {
  if (certificate.names.some((name) => /^(?:DNS|IP):/.test(name))) return false;
  return matches(subjectValues(certificate, 'CN').at(-1) ?? '', host);
}

/** Returns Go's error for a host name that `coversName` does not find. Models: x509.HostnameError */
export function goNameError(certificate: Certificate, host: string): string {
  if (certificate.names.length === 0 && coversByCommonName(certificate, host))
    return 'x509: certificate relies on legacy Common Name field, use SANs instead';
  const valid = namesOfType(certificate, 'DNS').join(', ');
  return valid === ''
    ? `x509: certificate is not valid for any names, but wanted to match ${host}`
    : `x509: certificate is valid for ${valid}, not ${host}`;
}

/** Names and key identifiers stand in for the signature. */
function isIssuer(issuer: Certificate, { issuerKeyId, ...child }: Certificate): boolean {
  const isOtherKey = issuerKeyId && issuer.keyId && issuerKeyId !== issuer.keyId;
  return issuer.subject === child.issuer && issuer.isReal === child.isReal && !isOtherKey;
}

function isSame(a: Certificate, b: Certificate): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Follows the issuers of a path's last certificate to a trusted one. */
function trustPath(
  path: readonly Certificate[],
  sent: readonly Certificate[],
  trusted: readonly Certificate[],
): { readonly path: readonly Certificate[]; readonly problem?: CertificateProblem } {
  const last = path.at(-1)!;
  if (trusted.some((t) => isSame(t, last))) return { path };
  if (isIssuer(last, last))
    return { path, problem: path.length > 1 ? 'selfSignedRoot' : 'selfSigned' };
  const issuer = [...trusted, ...sent].find((c) => isIssuer(c, last));
  if (!issuer || path.length > CHAIN_MAX) return { path, problem: 'unknownIssuer' };
  if (!issuer.isCA) return { path, problem: 'issuerNotCA' };
  return trustPath([...path, issuer], sent, trusted);
}

/**
 * Returns what is wrong with the chain that a server has sent for a host, in the order in which
 * curl finds it. Models: OpenSSL's X509_verify_cert with X509_V_FLAG_PARTIAL_CHAIN
 */
export function certificateProblems(
  chain: readonly Certificate[],
  host: string,
  now: number,
  trust: Trust = {},
): readonly CertificateProblem[] {
  const leaf = chain[0]!;
  const { path, problem } = trustPath([leaf], chain, readCertificates(trust.authorities ?? ''));
  const problems = problem ? [problem] : [];
  if (path.some((c) => now < c.from)) problems.push('notYetValid');
  if (path.some((c) => now > c.until)) problems.push('expired');
  if (coversName(leaf, host)) return problems;
  if (!coversByCommonName(leaf, host)) problems.push('wrongName');
  else if (trust.needsAlternativeNames) problems.push('commonNameOnly');
  return problems;
}
