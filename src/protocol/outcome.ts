import type { Outcome as ClientOutcome } from '../engine/network/client/NetTask.ts';

/** How a request ended for its client. */
export type Outcome =
  | 'pending'
  /** It has an HTTP status. */
  | 'answered'
  /** The server accepted a connection that is not HTTP. */
  | 'connected'
  /** DNS gave no address. */
  | 'unresolved'
  | 'refused'
  | 'unreachable'
  /** The other side ended the connection without an answer. */
  | 'closed'
  /** The handshake failed. */
  | 'tls'
  | 'timeout';

/** How the first packet of a connection ended, which the client does not always learn. */
export type PacketEnd =
  | 'accepted'
  /** No process listens on the port. */
  | 'refused'
  /** By a rule of kube-proxy, or by an eBPF program that found no backend. */
  | 'rejected'
  | 'dropped'
  /** Dropped by NetworkPolicies in this direction. */
  | 'ingress'
  | 'egress'
  /** No Pod has the address. */
  | 'unreachable'
  /** No rule or machine took it, or it was lost on the wire. */
  | 'lost';

/** Whether a client got what it asked for. */
export type Verdict = 'waiting' | 'good' | 'failed';

/** Returns whether an HTTP status is a failure. A 404 is one, and so is 0 or -1 for no answer. */
export function isFailure(status: number): boolean {
  return status < 200 || status >= 400;
}

/** Judges a request by its outcome, and an answered one by its status. */
export function verdictOf(outcome: Outcome, status = 0): Verdict {
  if (outcome === 'pending') return 'waiting';
  if (outcome === 'answered') return isFailure(status) ? 'failed' : 'good';
  return outcome === 'connected' ? 'good' : 'failed';
}

const BY_CLIENT: Readonly<Record<ClientOutcome, Outcome>> = {
  ok: 'connected',
  'not http': 'connected',
  'not found': 'unresolved',
  'dns failed': 'unresolved',
  'dns timeout': 'unresolved',
  refused: 'refused',
  unreachable: 'unreachable',
  timeout: 'timeout',
  reset: 'closed',
  closed: 'closed',
  'tls failed': 'tls',
};

/** Returns the outcome for the result and the HTTP status that a client program has recorded. */
export function recordedOutcome(result: string, status = 0): Outcome {
  return status > 0 ? 'answered' : (BY_CLIENT[result as ClientOutcome] ?? 'closed');
}

/** Returns whether a request has failed, given its HTTP status or else its outcome. */
export function hasFailed(result: number | Outcome): boolean {
  return typeof result === 'number' ? isFailure(result) : verdictOf(result) === 'failed';
}
