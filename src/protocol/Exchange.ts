import type { ClusterCommand, FileRead } from '../engine/api/ClusterCommand.ts';
import type { ApiResponse } from '../engine/api/Request.ts';

/** An exact point in a run. */
export interface Instant {
  /** Virtual time, µs. */
  readonly at: number;
  /** If the point lies between events of that microsecond: how many have run since the last command. */
  readonly events?: number;
}

/** A recorded command and what came back. `before` is the index of the next command at that point. */
export interface Exchange {
  readonly index: number;
  readonly command: ClusterCommand;
  readonly reads?: readonly FileRead[];
  readonly instant: Instant;
  readonly ticket: number;
  readonly reply?: {
    readonly before: number;
    readonly response: Pick<ApiResponse, 'code' | 'body' | 'headers'>;
    readonly denied?: ApiResponse['denied'];
  };
  readonly watched: {
    readonly before: number;
    readonly event: { readonly type: string; readonly object: unknown };
  }[];
}
