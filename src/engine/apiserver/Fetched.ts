import type { Certificate } from '../api/certificates/Certificate.ts';
import type { CertificateProblem } from '../api/certificates/verify.ts';

/** The fields of the network's result that an API server reads. */
export interface Fetched<D> {
  readonly task: number;
  readonly data: D;
  readonly finding: {
    readonly outcome: string;
    readonly connectedUs: number;
    /** The address at which its first packet arrived. */
    readonly endpoint?: string;
    readonly rawReply?: string;
    readonly handshake?: {
      readonly failure?: string;
      readonly chain: readonly Certificate[];
      readonly problems: readonly CertificateProblem[];
    };
    readonly response?: {
      readonly status: number;
      readonly server: string;
      readonly body: string;
      readonly headers?: Readonly<Record<string, string>>;
    };
  };
}

const DIAL_ERRORS: Readonly<Record<string, string>> = {
  refused: 'connect: connection refused',
  unreachable: 'connect: no route to host',
};

/** Returns the error of Go's HTTP transport for a request without a response. */
export function transportError(
  { ip, port, tls }: { readonly ip: string; readonly port: number; readonly tls: boolean },
  { outcome, connectedUs, rawReply }: Fetched<unknown>['finding'],
): string {
  if (connectedUs === 0) return `dial tcp ${ip}:${port}: ${DIAL_ERRORS[outcome] ?? 'i/o timeout'}`;
  if (outcome === 'reset') return 'read: connection reset by peer';
  if (outcome === 'timeout') return 'context deadline exceeded';
  if (!rawReply) return 'EOF';
  return tls
    ? 'tls: first record does not look like a TLS handshake'
    : `net/http: HTTP/1.x transport connection broken: malformed HTTP response ${JSON.stringify(rawReply)}`;
}
