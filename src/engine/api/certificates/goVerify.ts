import { base64Encode } from '../../go/base64.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import type { Certificate } from './Certificate.ts';
import { namesOfType } from './Certificate.ts';
import type { Placeholder } from './placeholders.ts';
import { CLUSTER_CA, toPem } from './placeholders.ts';
import type { CertificateProblem } from './verify.ts';
import { coversName, goNameError } from './verify.ts';
import { isNumericHost } from '../../go/ip.ts';

/** Begins the error of a Go client that refuses a server's certificate. */
export const UNVERIFIED = 'tls: failed to verify certificate: ';

export const UNKNOWN_AUTHORITY = 'x509: certificate signed by unknown authority';

/**
 * Requests to the API carry no TLS. This header represents a client certificate, in base64; it can
 * only get a request refused.
 */
export const CERTIFICATE_HEADER = 'client-certificate';

/** This header represents a client that does not verify the server's certificate. */
export const INSECURE_HEADER = 'insecure-skip-tls-verify';

/** This header names the host that a client has dialled, where that is not the cluster's address. */
export const DIALLED_HEADER = 'dialled-host';

/** Returns the headers of a client that presents a certificate. */
export function presenting(certificate: Placeholder): Readonly<Record<string, string>> {
  return { [CERTIFICATE_HEADER]: base64Encode(toPem('CERTIFICATE', certificate)) };
}

/** Returns whether the reason for a missing response is a refused certificate of the server. */
export function isUnverified(reason: unknown): reason is string {
  return typeof reason === 'string' && reason.startsWith(UNVERIFIED);
}

/** Returns Go's error for a certificate outside of its dates, or undefined. */
export function dateError({ from, until }: Pick<Certificate, 'from' | 'until'>, now: number) {
  if (now >= from && now <= until) return undefined;
  const bound = now < from ? `before ${rfc3339(from)}` : `after ${rfc3339(until)}`;
  return `x509: certificate has expired or is not yet valid: current time ${rfc3339(now)} is ${bound}`;
}

function hostError(certificate: Certificate, host: string): string | undefined {
  if (coversName(certificate, host)) return undefined;
  if (!isNumericHost(host)) return goNameError(certificate, host);
  const valid = namesOfType(certificate, 'IP').join(', ');
  return valid === ''
    ? `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`
    : `x509: certificate is valid for ${valid}, not ${host}`;
}

/** Returns whether one of kubeadm's authorities, whose keys are named by their subjects, has issued a certificate. */
export function isIssuedBy({ issuer, issuerKeyId, isReal }: Certificate, authority: string) {
  return issuer === authority && (issuerKeyId ?? authority) === authority && !isReal;
}

/**
 * Returns why a Go program that trusts the cluster's authority refuses a certificate, or undefined.
 * `host` is what a client has dialled. Models: crypto/x509 Certificate.Verify
 */
export function verifyError(certificate: Certificate, now: number, host?: string) {
  return (
    dateError(certificate, now) ??
    (host === undefined ? undefined : hostError(certificate, host)) ??
    (isIssuedBy(certificate, CLUSTER_CA) ? undefined : UNKNOWN_AUTHORITY)
  );
}

/** Returns Go's error for a chain with problems. It checks the leaf's dates and names before the issuers. */
export function chainError(
  served: {
    readonly chain: readonly Certificate[];
    readonly problems: readonly CertificateProblem[];
  },
  host: string,
  now: number,
): string {
  const leaf = served.chain[0]!;
  const isLate = served.problems.every((p) => p === 'expired' || p === 'notYetValid');
  const ofIssuer = isLate ? 'x509: certificate has expired or is not yet valid' : UNKNOWN_AUTHORITY;
  return dateError(leaf, now) ?? hostError(leaf, host) ?? ofIssuer;
}

/** Returns the error with which a server of Kubernetes refuses a client certificate. Placeholders have no identifiers. */
export function authenticationError(error: string): string {
  return `verifying certificate SN=1, SKID=, AKID= failed: ${error}`;
}
