import type { CertificateProblem } from '../../api/certificates/verify.ts';
import type { DnsAnswer, DnsQuestion } from '../dns/Dns.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import type { HopCosts } from '../path/Route.ts';
import type { HttpRequestLine, HttpResponse } from './PodServers.ts';
import type { RequestFailure } from './RequestFailure.ts';

/** The client task that waits for a response. */
export interface ClientRef {
  /** Actor id of its kernel. */
  readonly kernel: number;
  readonly task: number;
  /** Answers to an earlier packet of the task are ignored. */
  readonly round: number;
  readonly costs: HopCosts;
  /** The client's verdict on a certificate, for the trace. It is not part of the message. */
  readonly problems?: readonly CertificateProblem[];
  readonly refuses?: true;
  /** The client is an API server that calls a webhook. That is only for the trace, too. */
  readonly isReview?: true;
}

/** The owner of the receiving socket: a Pod's uid, or `host` for the machine. */
export type SocketOf = string;

/** The content of an echo request, which its reply repeats. */
export interface Echo {
  readonly sequence: number;
  /** The length of the ICMP message. */
  readonly bytes: number;
}

/** A packet that has arrived at a machine, for its part `sockets`. */
export interface Arrived {
  readonly packet: Tuple;
  readonly to: SocketOf;
  readonly client: ClientRef;
  readonly echo?: Echo;
  /** Its number among the requests that processes in containers have yet to answer. */
  readonly serial?: number;
}

/** Returns the connection in its next round, after the client has received a response. */
export function afterAnswer<T extends Arrived>(a: T): T {
  return { ...a, client: { ...a.client, round: a.client.round + 1 } };
}

/** The data of `sockets.http` */
export interface HttpArrived extends Arrived, HttpRequestLine {
  /** The client keeps the connection for its next request. */
  readonly keep?: boolean;
}

/** The data of `sockets.udp` */
export interface DnsArrived extends Arrived {
  readonly question: DnsQuestion;
}

/** The data of `sockets.datagram` */
export interface DatagramArrived extends Arrived {
  readonly body?: string;
}

/** The data of `sockets.respond`, `sockets.resolved` */
export interface Answering extends Arrived {
  readonly keep?: boolean;
  readonly response?: HttpResponse;
  readonly question?: DnsQuestion;
  readonly answer?: DnsAnswer;
}

/** `sockets.hungUp`: a process closed a connection; `reset`: it had not read all of it. */
export interface HungUp extends Arrived {
  readonly reset: boolean;
}

/** A response delivered to a kernel's part `clients`. */
export interface Returned {
  readonly task: number;
  readonly round: number;
  /** Source address of the response; absent for an error from a kernel. */
  readonly from?: string;
  readonly echo?: Echo;
  /** The time to live with which an echo reply has arrived. */
  readonly ttl?: number;
  readonly response?: HttpResponse;
  readonly question?: DnsQuestion;
  readonly answer?: DnsAnswer;
  /** `refused`: an ICMP error or a reset. `unreachable`: no host has the address. */
  readonly why?: 'refused' | 'unreachable';
  readonly failure?: RequestFailure;
  readonly isReview?: ClientRef['isReview'];
}

/** How a server that is shutting down differs from one that only finishes its requests. */
export interface DrainRules {
  /** Its port stays open, but new connections are never served. */
  readonly queues?: true;
  /** It goes on serving the connections that are open. */
  readonly keepsIdle?: true;
  /** It finishes its work on requests, but sends no responses. */
  readonly abandons?: true;
}

/** The server that has bound a port. */
export interface PortOwner {
  readonly container: string;
  readonly server: {
    readonly pid: number;
    readonly model: string;
    /** Is set while it drains. */
    readonly drain?: DrainRules;
  };
}

/** The servers in a machine's containers, as the network sees them. */
export interface PodServers {
  /** Returns the listening or draining server that a packet is for. */
  listener(to: SocketOf, packet: Tuple): PortOwner | undefined;
  hasUdpPort(to: SocketOf, port: number): boolean;
  /** Returns after how many idle seconds the server of a connection sends a TCP keepalive, if it does. */
  keepaliveSeconds(to: SocketOf, packet: Tuple): number | undefined;
  /** Passes a datagram to its server, which may answer. Returns undefined when no socket takes it. */
  datagram(a: DatagramArrived): { readonly answer?: string } | undefined;
  /** Notifies a server that a client has closed its connection. */
  finished(a: Arrived): void;
  /** Returns a response with its delay in µs; undefined when `sockets.respond` follows later. */
  http(
    container: string,
    request: HttpArrived,
  ): { readonly delayUs: number; readonly response: HttpResponse } | undefined;
}
