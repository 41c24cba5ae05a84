import type { ServedCertificate } from '../../api/certificates/Certificate.ts';
import type { RequestFailure } from './RequestFailure.ts';

/** An HTTP request. */
export interface HttpRequestLine {
  /** Is undefined for GET. */
  readonly method?: string;
  readonly body?: string;
  /** It is sent as HTTPS. Encryption is not modelled. */
  readonly tls?: boolean;
  /** The name that the client has asked for in its handshake (SNI). */
  readonly serverName?: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** The choices of a Gateway for a request, as far as it got. Objects are named `namespace/name`. */
export interface GatewayChoice {
  readonly gateway: string;
  readonly listener?: string;
  readonly route?: string;
  /** Indexes in the route's `rules`, and in that rule's `matches` and `backendRefs`. */
  readonly rule?: number;
  readonly match?: number;
  readonly backend?: number;
  readonly service?: string;
  /** `address:port`. */
  readonly endpoint?: string;
}

/** An HTTP response. */
export interface HttpResponse {
  /** 0: it is not HTTP; without a body the server just closed the connection. */
  readonly status: number;
  readonly server: string;
  readonly body: string;
  /** Headers besides the standard ones. A line break separates the values of a repeated one. */
  readonly headers?: Readonly<Record<string, string>>;
  /** With the status 0: the server does not close the connection. The body may be empty. */
  readonly staysOpen?: boolean;
  /** Makes it the server's part of a handshake. */
  readonly certificate?: ServedCertificate;
  /** IP of the responding Pod. Not part of the message; used for counting responses. */
  readonly by?: string;
  /** What the Gateway that sends it chose for the request. Not part of the message either. */
  readonly choice?: GatewayChoice;
  /** It is one part of a watch, and a request for this path gets the next. Not part of the message either. */
  readonly continuesAt?: string;
  /** Why its status is an error. Not part of the message either. */
  readonly failure?: RequestFailure | undefined;
}

/** Returns whether a request is text that is no HTTP. Without a body it only completes the handshake. */
export function isRaw({ headers }: HttpRequestLine): boolean {
  return headers['Protocol'] === 'raw';
}

/**
 * The first message of a client whose protocol is not modelled, such as a database's driver. Every
 * server acknowledges it. A proxy that has only accepted the connection cannot.
 */
export const GREETING: HttpRequestLine = { path: '', headers: { Protocol: 'greeting' } };

/** Returns whether a request is a `GREETING`. */
export function isGreeting({ headers }: HttpRequestLine): boolean {
  return headers['Protocol'] === GREETING.headers['Protocol'];
}

/** Returns whether a server closes the connection after a response, whatever its client wants. */
export function endsConnection({ status, staysOpen }: HttpResponse): boolean {
  return status === 0 && !staysOpen;
}

/** A TLS server's response to plain HTTP. */
export const PLAIN_HTTP: HttpResponse = {
  status: 400,
  server: '',
  body: 'Client sent an HTTP request to an HTTPS server.\n',
  failure: { is: 'needsTls' },
};
