import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { Service, ServicePort } from '../../../engine/api/core/service/fields.ts';
import { readBody } from '../../../engine/apiserver/body/readBody.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Application } from '../../../protocol/application.ts';
import type { ForkResult } from '../../../protocol/draft.ts';
import { requested } from '../../run/lastAction.ts';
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

/** A new Service and a patch have their ports in the same place. */
function nodePortsIn({ command }: RecordedCommand): readonly number[] {
  if (command.do !== 'request' || requested(command).target?.resource !== 'services') return [];
  const body = readBody({ ...command, headers: { 'content-type': 'application/yaml' } }, '');
  const ports = 'code' in body ? undefined : (body.data as Service | undefined)?.spec?.ports;
  return Array.isArray(ports)
    ? ports.flatMap((port: ServicePort | null) => port?.nodePort ?? [])
    : [];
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
      nodePorts: this.commands.flatMap(nodePortsIn),
    };
  }
}
