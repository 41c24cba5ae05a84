import type { Captured } from '../capture/Capture.ts';
import type { DnsAnswer, DnsQuestion, DnsType } from '../dns/Dns.ts';
import type { ResolverConfig } from '../dns/ResolverConfig.ts';
import type { Backend } from '../rules/ebpf/ServiceMaps.ts';
import type { HopCosts } from '../path/Route.ts';
import type { HttpResponse } from '../sockets/PodServers.ts';
import type { Handshake } from '../tls/handshake.ts';
import type { SimTime } from '../../sim/time.ts';
import type { TaskRequest } from './NetRequest.ts';
import type { Then } from './Then.ts';
import type { Draft } from '../../sim/Draft.ts';
import type { RequestFailure } from '../sockets/RequestFailure.ts';

/** Where a client program runs. */
export interface Source {
  readonly from: 'pod' | 'host' | 'outside';
  readonly machine: string;
  readonly ip: string;
}

/** How an attempt ended. */
export type Outcome =
  | 'ok'
  | 'not found'
  | 'dns failed'
  | 'dns timeout'
  | 'refused'
  | 'unreachable'
  | 'timeout'
  | 'reset'
  /** The other side closed the connection without an answer. */
  | 'closed'
  /** The other side does not speak HTTP. */
  | 'not http'
  /** The finding's `handshake` has the reason. */
  | 'tls failed';

/** A DNS query and its result. */
export interface Asked {
  readonly name: string;
  readonly type: DnsType;
  readonly answer: DnsAnswer;
  /** µs from question to answer. */
  readonly us: number;
  /** The query's id and the time of its answer. */
  readonly id: number;
  readonly at: SimTime;
}

/** A DNS query without an answer. */
export interface Unanswered {
  readonly server: string;
  readonly why: Outcome;
}

/** A DNS answer with its question. */
export interface Heard {
  readonly question: DnsQuestion;
  readonly answer: DnsAnswer;
}

/** An ICMP error that a kernel on the way sends for a packet. */
export interface IcmpError {
  readonly from: string;
  readonly reason: 'ttl' | 'host' | 'port';
  /** µs from the packet to the error's arrival, which may be after the task's end. */
  readonly us: number;
}

/** What ping and traceroute learn from an answer. */
interface IcmpReply {
  /** The time to live of an echo reply. */
  readonly ttl?: number;
  /** The MTU that kept the request from being sent. */
  readonly mtu?: number;

  readonly error?: IcmpError;
}

/** The result of a client program, from which its output is formatted. */
export interface Finding {
  readonly outcome: Outcome;
  /** Is set for every result but a success, also for an HTTP status from 400. */
  readonly failure?: RequestFailure;
  readonly asked: readonly Asked[];
  readonly unanswered?: readonly Unanswered[];
  readonly server: string;
  readonly ip: string;
  readonly localIP: string;
  readonly localPort: number;
  readonly response?: HttpResponse;
  readonly handshake?: Handshake;
  readonly icmp?: IcmpReply;
  readonly captured?: Captured;
  /** What a server sent that is not HTTP. */
  readonly rawReply?: string;
  /** The connection is open for another request. */
  readonly isOpen?: boolean;
  /** Where its first packet arrived, after all translation. */
  readonly endpoint?: string;
  /** Output and exit code of a program whose output covers more than one result. */
  readonly printed?: { readonly text: string; readonly exit: number };
  /** µs since it began: name resolved, connected, answered or given up. */
  readonly resolvedUs: number;
  readonly connectedUs: number;
  readonly totalUs: number;
}

/** A running client program. Immutable: each step creates a new value. */
export interface NetTask {
  readonly request: TaskRequest;
  readonly source: Source;
  readonly resolver: ResolverConfig;
  readonly then: Then;
  readonly costs: HopCosts;
  readonly startedAt: number;
  /** `open` means connected, with no request sent yet. */
  readonly phase: 'resolve' | 'connect' | 'open' | 'exchange';
  /** Number of the awaited packet; responses to earlier rounds are ignored. */
  readonly round: number;
  /** Names still to be queried, the current one first. */
  readonly names: readonly string[];
  readonly server: string;
  readonly tries: number;
  readonly askedAt: number;
  readonly asked: readonly Asked[];
  readonly unanswered?: readonly Unanswered[];
  /** Answers received for the current name, while others are pending. */
  readonly heard: readonly Heard[];
  readonly ip: string;
  /** Where its socket sends, if the connect hook has replaced the address that it asked for. */
  readonly peer?: Backend | undefined;
  /** IP at which its first packet arrived. */
  readonly endpoint?: string;
  readonly sport: number;
  /** The source address of a node's connection that leaves by the bridge or the tunnel. */
  readonly routedFrom?: string;
  /** What has stopped its last packet. */
  readonly failure?: RequestFailure | undefined;
  readonly icmp?: IcmpReply;
  readonly handshake?: Handshake;
  readonly resolvedUs: number;
  readonly connectedUs: number;
}

/** Returns a task that has sent nothing yet. It has the fields of `draftOf`, in their order. */
export function newTask(
  t: Pick<NetTask, 'request' | 'source' | 'resolver' | 'then' | 'costs' | 'server'>,
  now: SimTime,
): NetTask {
  return {
    request: t.request,
    source: t.source,
    resolver: t.resolver,
    then: t.then,
    costs: t.costs,
    startedAt: now,
    phase: 'resolve',
    round: 0,
    names: [],
    server: t.server,
    tries: 0,
    askedAt: 0,
    asked: [],
    unanswered: undefined,
    heard: [],
    ip: '',
    peer: undefined,
    endpoint: undefined,
    sport: 0,
    routedFrom: undefined,
    failure: undefined,
    icmp: undefined,
    handshake: undefined,
    resolvedUs: 0,
    connectedUs: 0,
  };
}

/** Returns a copy of a task to change. All copies have the same fields, so V8 reads them quickly. */
export function draftOf(t: NetTask): Draft<NetTask> {
  return {
    request: t.request,
    source: t.source,
    resolver: t.resolver,
    then: t.then,
    costs: t.costs,
    startedAt: t.startedAt,
    phase: t.phase,
    round: t.round,
    names: t.names,
    server: t.server,
    tries: t.tries,
    askedAt: t.askedAt,
    asked: t.asked,
    unanswered: t.unanswered,
    heard: t.heard,
    ip: t.ip,
    peer: t.peer,
    endpoint: t.endpoint,
    sport: t.sport,
    routedFrom: t.routedFrom,
    failure: t.failure,
    icmp: t.icmp,
    handshake: t.handshake,
    resolvedUs: t.resolvedUs,
    connectedUs: t.connectedUs,
  } satisfies Record<keyof NetTask, unknown>;
}

/** Returns a task in a new phase, in which it ignores the responses to earlier packets. */
export function nextRound(old: NetTask, phase: NetTask['phase']): NetTask {
  const t = draftOf(old);
  t.phase = phase;
  t.round++;
  return t;
}
