import type { Cluster } from '../../../engine/Cluster.ts';
import type { Application } from '../../../protocol/application.ts';
import type { ForkResult } from '../../../protocol/draft.ts';
import { CallLog } from '../../simulated/CallLog.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { applicationAnswer } from '../application/applicationAnswer.ts';
import { clusterProblems } from '../components/clusterProblems.ts';
import { effects } from '../effects/effects.ts';
import { rulesInForce } from '../effects/rulesInForce.ts';
import { Fork } from './Fork.ts';

function factsOf(cluster: Cluster, open: readonly string[]): Application {
  return applicationAnswer(sourceOf(cluster), { open }).facts!;
}

/** A fork that also observes what the diagram and the problem rules read: calls and responses. */
export class DraftFork extends Fork {
  readonly #open: readonly string[];
  readonly #before: Application;

  /** @param open The Namespaces that must be complete. */
  constructor(of: Cluster, open: readonly string[]) {
    super(of);
    this.cluster.sim.trace.level = 'caused';
    CallLog.of(this.cluster).load(CallLog.of(of).save());
    this.#open = open;
    this.#before = factsOf(this.cluster, open);
  }

  result(): ForkResult {
    return {
      before: this.#before,
      facts: factsOf(this.cluster, this.#open),
      // A large cluster has refusals only after it has been examined.
      problems: clusterProblems(this.cluster),
      effects: effects(this, {}),
      rules: rulesInForce(this, {}),
    };
  }
}
