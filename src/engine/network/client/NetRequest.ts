import type { CallingPod } from '../../api/Request.ts';
import type { Trust } from '../../api/certificates/verify.ts';
import type { DnsType } from '../dns/Dns.ts';
import type { PacketFilter } from '../capture/PacketFilter.ts';
import type { Echo } from '../sockets/messages.ts';
import type { Then } from './Then.ts';

/** The address and port to which a client binds its socket. The kernel chooses what is left out. */
export interface LocalEnd {
  readonly ip?: string;
  readonly port?: number;
}

/** An HTTP request from the command line of `curl` or `wget`. */
export interface HttpRequest {
  readonly kind: 'http';
  readonly tool: 'curl' | 'wget';
  readonly host: string;
  /** The host's address from `--resolve`; '' to look it up. */
  readonly address: string;
  readonly port: number;
  /** The host and port of the URL, where `--connect-to` has replaced them. */
  readonly origin?: { readonly host: string; readonly port: number };
  readonly local?: LocalEnd;
  /** PEM of `--cert` and `--key`. Only the terminal's curl has them, and they do not enter the network. */
  readonly client?: { readonly certificate: string; readonly key: string } | undefined;
  /** The URL names the port 80, which wget then repeats. */
  readonly namesPort?: boolean;
  /** Skips the query for IPv6 addresses. */
  readonly ipv4Only: boolean;
  readonly path: string;
  readonly tls?: boolean;
  /** The client asks for the certificate `first`, or does `only` that. Without it TLS is implied. */
  readonly handshake?: 'first' | 'only';
  readonly trust?: Trust;
  /** The Pod whose process sends it, for an API server to note. It is not part of the message. */
  readonly pod?: CallingPod;
  /** The name of another client's handshake, whose bytes this one copies. */
  readonly serverName?: string;
  readonly method: string;
  readonly body?: string;
  /** Headers beside those that the program sends by itself; `Host` may be among them. */
  readonly headers: Readonly<Record<string, string>>;
  /** The program sends no TCP keepalives, although it is not wget. */
  readonly lacksKeepalive?: true;
  /** The program adds no headers but `Host`, as a proxy does. */
  readonly relays?: boolean;
  readonly quiet: boolean;
  /** Headers are printed too. */
  readonly include: boolean;
  /** Prints details of the connection too. */
  readonly verbose?: boolean;
  /** Output file for the body; '' for standard output. */
  readonly file: string;
  readonly writeOut: string;
  /** Codes of 400 and more are a failure. */
  readonly fail: boolean;
  /** µs; 0 for none. */
  readonly connectTimeoutUs: number;
  readonly maxTimeUs: number;
}

/** A DNS lookup from the command line of `nslookup` (BIND's or busybox's) or `dig`. */
export interface LookupRequest {
  readonly kind: 'lookup';
  readonly tool: 'nslookup' | 'busybox' | 'dig';
  readonly name: string;
  /** Record types, queried in parallel. */
  readonly types: readonly DnsType[];
  /** '' for that of resolv.conf. */
  readonly server: string;
  readonly port: number;
  /** The arguments as they were given. */
  readonly line: string;
  readonly short: boolean;
  /** The parts of dig's output that are left out: `question`, `stats`. */
  readonly hidden?: readonly string[];
  /** The search path is used. */
  readonly search: boolean;
  /** Replaces that of resolv.conf. */
  readonly ndots?: number;
  readonly edns?: boolean;
  readonly tcp?: boolean;
  /**
   * Is present for BIND's programs, which ask each server so often and so many seconds before the
   * next one. Their search also ends at a name that exists without records.
   */
  readonly bind?: { readonly tries: number; readonly timeout: number };
}

/** The request of a client program. */
export type NetRequest = HttpRequest | LookupRequest;

/**
 * A connection that a node process opens for itself. The process is notified when it is
 * established, and may then send one request.
 */
export interface DialRequest {
  readonly kind: 'dial';
  readonly host: string;
  readonly port: number;
  readonly connectTimeoutUs: number;
  readonly local?: LocalEnd;
  /** It stays open after an answer, for the next request. */
  readonly keep?: boolean;
  /** The program sends no TCP keepalives, unlike those written in Go. */
  readonly lacksKeepalive?: true;
  /** The process is notified only after the response to a `GREETING`, or after `maxTimeUs`. Needs `keep`. */
  readonly greeting?: { readonly maxTimeUs: number };
  /** Handler that is called when the peer closes the idle connection. */
  readonly closed?: Then;
}

/** A DNS query that a node process forwards, without retries. */
export interface RelayRequest {
  readonly kind: 'relay';
  readonly name: string;
  readonly type: DnsType;
  readonly server: string;
  readonly port: number;
}

/** Any request that a kernel's clients run. */
export type TaskRequest = NetRequest | DialRequest | RelayRequest | EchoRequest | DatagramRequest;

/** One ICMP echo request. The reply counts as an open connection. */
export interface EchoRequest extends Pick<
  DialRequest,
  'host' | 'port' | 'local' | 'connectTimeoutUs'
> {
  readonly kind: 'echo';
  readonly ttl?: number;
  /** The size of an IP packet that must not be fragmented. */
  readonly unfragmented?: number;
  readonly echo?: Echo;
}

/** One UDP datagram, without retries. The time limit is that for its answer. */
export interface DatagramRequest extends Omit<EchoRequest, 'kind' | 'echo'> {
  readonly kind: 'datagram';
  readonly body?: string;
  /** Sends nothing: it only resolves the name and takes a local port, as connect(2) does. */
  readonly connectsOnly?: boolean;
}

/** tcpdump's request for the next packets at an interface. */
export interface CaptureRequest {
  readonly kind: 'capture';
  /** The capture of its last result; 0 starts one. */
  readonly id: number;
  /** An interface, or `any`. */
  readonly device: string;
  /** Ends the capture instead of reading it. */
  readonly closes?: true;
  readonly isPromiscuous: boolean;
  readonly filter: PacketFilter;
}

/** What a program can ask of its kernel. */
export type KernelRequest = TaskRequest | CaptureRequest;

/** A command line that cannot be carried out. */
export interface BadCommand {
  readonly kind: 'bad';
  readonly text: string;
  readonly exit: number;
}
