import type { Certificate } from '../engine/api/certificates/Certificate.ts';
import type { CertificateProblem } from '../engine/api/certificates/verify.ts';
import type { Outcome } from './outcome.ts';
import type { FieldPath } from './problems.ts';

/** What happened at a stop. The part before the dot is the kind of place. */
export type StopCode =
  | `caller.${'named' | 'direct' | 'asks' | 'noName' | 'noDns' | 'noRoute'}`
  | `node.${'closed' | 'unreachable'}`
  | `ingress.${'rule' | 'default' | 'noRule' | 'ignored' | 'noController' | 'noService' | 'noPort'}`
  | `ingress.${'redirect' | 'needsTls'}`
  | `tls.${Exclude<JourneyTls['result'], 'refused'> | CertificateProblem}`
  | `gateway.${'listener' | 'noListener' | 'noRule' | 'misdirected' | 'needsTls'}`
  | `gateway.${'noPort' | 'noPod' | 'closed'}`
  | `route.${'rule' | 'best' | 'split' | 'redirect' | 'rewrite' | 'headers'}`
  | `route.${'BackendNotFound' | 'RefNotPermitted' | 'invalid' | 'noBackend'}`
  | `service.${'backend' | 'backendEmpty'}`
  | `service.${'lists' | 'picks' | 'nodePort' | 'balancer' | 'headless' | 'alias'}`
  | 'service.draining'
  | 'pod.notForwarded'
  | 'pod.tunnelBlocked'
  | 'pod.bridgeSkipsNat'
  | `service.${'aliasOutside' | 'listsNone' | 'empty' | 'noPort' | 'noRules' | 'notLocal'}`
  | `gate.${'in' | 'out' | 'dropsIn' | 'dropsOut' | 'dropsDns'}`
  | `pod.${'passes' | 'answers' | 'accepts' | 'refuses' | 'loopback' | 'gone' | 'silent'}`
  | `pod.${'resolves' | 'calls' | 'closes' | 'notHttp' | 'late' | 'starting' | 'draining'}`
  | `pod.${'answers' | 'accepts'}Assumed`
  | `answer.${'back' | 'error' | 'redirect'}`;

/** A listener or a rule that did not take a request. */
export interface Loser {
  /** The key of its row. */
  readonly at: string;
  /** `no.`: this part of the request does not match. `by.`: it matches, and this criterion decided. */
  readonly why: `${'listener' | 'no' | 'by'}.${string}`;
  readonly params: Readonly<Record<string, string | number>>;
}

/** A place that a request has reached. Keys are those of the page: `Service/shop/api`. */
export interface Stop {
  readonly code: StopCode;
  /** The values of its sentence. `name` is that of the place. */
  readonly params: Readonly<Record<string, string | number>>;
  /** The object or its row; for a gate, the Pod that it guards. '' for the browser and for what is no object. */
  readonly at: string;
  /** `toward` is the object that the request was on its way to, or ''. */
  readonly gate?: {
    readonly direction: 'ingress' | 'egress';
    readonly toward: string;
    readonly policies: readonly string[];
  };
  readonly losers?: readonly Loser[];
  /** The request got no further. */
  readonly last?: true;
  /** The field that decided. */
  readonly field?: { readonly object: string; readonly path: FieldPath };
  /** The IP of the client, if it called a Service: see the question `requestPaths`. */
  readonly sender?: string;
}

/** An HTTP answer as the client got it. */
export interface JourneyAnswer {
  readonly status: number;
  /** `Bad Gateway` */
  readonly reason: string;
  /** The beginning of the body. */
  readonly body: string;
  /** The rest of the body is left out. */
  readonly isCut?: true;
  /** The target of a redirect, or ''. */
  readonly location: string;
  /** The Pod that wrote it: `api-…mnf2t`. */
  readonly by: string;
}

/** A TLS handshake. */
export interface JourneyTls {
  /** `unchecked`: the client went on despite problems. `plain`: the server does not use TLS. */
  readonly result: 'trusted' | 'unchecked' | 'refused' | 'plain' | 'noCertificate';
  /** The name that the client asked for; '' for an address. */
  readonly serverName: string;
  /** What the server sent, its own certificate first. */
  readonly chain: readonly Certificate[];
  readonly pem: string;
  /** `namespace/name` of the certificate's Secret, or ''. */
  readonly secret: string;
  readonly problems: readonly CertificateProblem[];
}

/** The request of a command, as the engine recorded it. */
export interface Journey {
  readonly root: number;
  /** The Pod's key; '' for a client outside of the cluster or on a node. */
  readonly from: string;
  /** `frontend-…bbdqg`, a node's name, or '' outside of the cluster. */
  readonly client: string;
  /** `GET`; '' if nothing was sent in HTTP. */
  readonly method: string;
  /** `api:8080`, and `/books/` or ''. */
  readonly host: string;
  readonly path: string;
  readonly stops: readonly Stop[];
  readonly outcome: Outcome;
  readonly answer?: JourneyAnswer;
  readonly tls?: JourneyTls;
  /** From the first packet to the answer, µs; 0 without one. */
  readonly us: number;
}

/** How far the trace has been read: the next row's number, and the newest root that sent packets. */
export interface TraceMark {
  readonly since: number;
  readonly after: number;
}

/** An address that a browser outside of the cluster can open. */
export interface OutsideAddress {
  /** `shop.example.com/api`, `10.0.0.21:30080/` */
  readonly address: string;
  /** The key of its Ingress, Gateway, route or Service, or of a port-forward's Pod. */
  readonly object: string;
  /** It is the node port of a LoadBalancer Service that has no address of its own yet. */
  readonly awaitsBalancer?: true;
}
