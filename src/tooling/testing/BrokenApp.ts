import type { Fault } from '../../engine/api/ClusterCommand.ts';
import type { ProblemId, Remedy } from '../../protocol/problems.ts';

/** An application with exactly one problem, in the Namespace `default`. */
export interface BrokenApp {
  readonly id: ProblemId;
  /** Distinguishes the cases of one id. */
  readonly variant?: string;
  readonly object: string;
  readonly sentence: string;
  /** What its button does. */
  readonly does: Remedy['do'];
  /** Is installed first, with `minikube addons enable`. */
  readonly addon?: 'gateway' | 'ingress' | 'metrics-server';
  readonly needsSecondWorker?: true;
  /** Is applied first, and runs for 10 s. */
  readonly before?: string;
  readonly manifest: string;
  /** 10 s after the manifest: a kubectl command line, and a host with path that is requested from outside. */
  readonly kubectl?: string;
  readonly request?: string;
  /** Follows the manifest at once. */
  readonly fault?: Fault;
  /** The problem is shown this long after the last step. */
  readonly seconds: number;
}
