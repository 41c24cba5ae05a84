import { create } from 'zustand';
import type { JourneyTls } from '../../../../protocol/journey.ts';

interface CertificateState {
  /** PEM of the certificates that the browser trusts. */
  readonly trusted: readonly string[];
  /** The warnings that the user has passed, from `exceptionOf`. */
  readonly exceptions: readonly string[];
}

/** What the user has decided about certificates. It lasts until the page is closed. */
export const useCertificates = create<CertificateState>(() => ({
  trusted: [],
  exceptions: [],
}));

/** An exception holds for one certificate under one name. */
export function exceptionOf({ serverName, pem }: JourneyTls): string {
  return `${serverName} ${pem}`;
}

/** Returns whether trusting a certificate would remove one of its problems. */
export function lacksTrust({ problems }: JourneyTls): boolean {
  return problems.some((problem) => /^(?:selfSigned|unknownIssuer|issuerNotCA)/.test(problem));
}

/** Trusts a certificate, passes its warning, or takes both back. */
export function decide(tls: JourneyTls, decision: 'trust' | 'goOn' | 'forget'): void {
  const exception = exceptionOf(tls);
  useCertificates.setState(({ trusted, exceptions }) => {
    if (decision === 'goOn') return { exceptions: [...exceptions, exception] };
    return {
      trusted:
        decision === 'trust' ? [...trusted, tls.pem] : trusted.filter((pem) => pem !== tls.pem),
      exceptions: exceptions.filter((other) => other !== exception),
    };
  });
}
