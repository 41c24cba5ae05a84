import type { Application } from './application.ts';
import type { Effects, RulesInForce } from './effects.ts';
import type { Finding } from './problems.ts';

/** What has become of a copy of the cluster, in the terms of the questions about the cluster itself. */
export interface ForkResult {
  /** The application when the copy was made, and now. */
  readonly before: Application;
  readonly facts: Application;
  /** All requests to the copy, as one action. Undefined if none could have changed it. */
  readonly effects: Effects | undefined;
  readonly rules: RulesInForce;
  /** The node ports that the requests have asked for. */
  readonly nodePorts?: readonly number[];
  readonly problems: readonly Finding[];
}
