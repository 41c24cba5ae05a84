import type { ReachCase, ReachMatrix } from '../../../../protocol/reach.ts';
import type { Application } from '../../../../protocol/application.ts';

/** A namespace's connections, and the cases of the picture's `cell`. */
export interface MatrixFacts {
  readonly application: Application;
  readonly namespace: string;
  readonly matrix: ReachMatrix;
  readonly cases: readonly ReachCase[];
}
