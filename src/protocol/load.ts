import type { Outcome } from './outcome.ts';

/** A caller that was a Pod and has been deleted. */
export const GONE = 'gone';

/** The calls of the last ten seconds that took the same way. Ends are keys of the page. */
export interface Leg {
  /** A Pod, an Ingress or `GONE`; '' for a client outside. */
  readonly from: string;
  /** A Service or an Ingress. */
  readonly via: string;
  /** The Pod that was chosen; '' without one. */
  readonly to: string;
  readonly calls: number;
  /** Calls with an error status or without an answer, and calls that may still get one. */
  readonly failed: number;
  readonly waiting: number;
  /** The direction of the NetworkPolicy that dropped the last call, or ''. */
  readonly gate: '' | 'ingress' | 'egress';
  /** When the first and the last call began, µs. */
  readonly first: number;
  readonly last: number;
}

/** The requests of a load that got the same answer. */
export interface LoadResult {
  /** The HTTP status; -1 without an answer. */
  readonly status: number;
  /** Of the last of them; undefined if it is not among the last 1,000 requests. */
  readonly outcome: Outcome | undefined;
  readonly calls: number;
  /** Those of the last ten seconds. */
  readonly recent: number;
  /** Of the last 1,000 requests, µs; 0 if none of them got this answer. */
  readonly medianUs: number;
  readonly slowestUs: number;
}

/** The load that the browser sends or has sent. */
export interface BrowserLoad {
  /** `books.example.com/` */
  readonly address: string;
  /** Requests per second, and the clients that take turns to send them. */
  readonly rate: number;
  readonly clients: number;
  /** µs; `stoppedAt` is 0 while it runs. */
  readonly startedAt: number;
  readonly stoppedAt: number;
  /** By rising status, those without an answer last. */
  readonly results: readonly LoadResult[];
}

/** The traffic of a moment. */
export interface LoadAnswer {
  readonly now: number;
  readonly legs: readonly Leg[];
  readonly browser: BrowserLoad | undefined;
}
