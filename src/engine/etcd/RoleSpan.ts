import type { SimTime } from '../sim/time.ts';
import type { Role } from './raft/RaftState.ts';

/** Number of spans that a member keeps. */
const SPANS_MAX = 12;

/** A member's role and its start time; for display. */
export interface RoleSpan {
  readonly at: SimTime;
  readonly role: Role | 'stopped';
  readonly term: number;
}

/** Appends a span and drops the oldest beyond the limit. */
export function withSpan(all: readonly RoleSpan[], span: RoleSpan): readonly RoleSpan[] {
  return [...all.slice(1 - SPANS_MAX), span];
}
