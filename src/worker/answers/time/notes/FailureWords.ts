import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../../../../engine/Cluster.ts';
import type { FailureReason } from '../../../../engine/sim/FailureReason.ts';
import { MINUTE } from '../../../../engine/sim/time.ts';
import type { FieldPath, ObjectField, Worded } from '../../../../protocol/problems.ts';
import { ClusterIndex } from '../../../read/ClusterIndex.ts';
import { sourceOf } from '../../../simulated/sourceOf.ts';
import { Evidence } from '../../diagnosis/Evidence.ts';
import { imageNotFound } from '../../diagnosis/problems/imageNotFound.ts';
import { noNodeFits } from '../../diagnosis/problems/noNodeFits.ts';
import { ContainerPlaces } from '../../diagnosis/reasons/ContainerPlaces.ts';
import { clauseFor } from '../../diagnosis/reasons/explainEnding.ts';
import { refusalOf } from '../../diagnosis/refusal.ts';
import { Sources } from '../../diagnosis/Sources.ts';
import type { WorkloadObject } from '../../diagnosis/WorkloadSubject.ts';
import { WorkloadSubject } from '../../diagnosis/WorkloadSubject.ts';

/** Why a container has failed, as a clause without a period, with its field in the Pod or in another object. */
export interface WordedFailure {
  readonly is: FailureReason['is'];
  readonly message: Worded;
  readonly place: ObjectField;
}

/** Why a Pod waits for a node or an image, in the sentence of its problem. */
export interface WaitCause {
  readonly says: Worded;
  readonly place: ObjectField;
}

/** A thousand replicas can wait at once, and a note needs the cause of only one. */
const WAITS_PER_MINUTE = 20;

/** Words the runtime's reasons as problems do, while the objects are still those that caused them. */
export class FailureWords {
  readonly #cluster: Cluster;
  /** A recording without failures needs no index. */
  #sources: Sources | undefined;
  #waits = { minute: 0, count: 0 };

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** The name '' means the Pod's sandbox. `env` has the variables of the run. */
  of(
    pod: Pod,
    name: string,
    reason: FailureReason,
    env?: Readonly<Record<string, string>>,
  ): WordedFailure {
    const subject = this.#subjectOf(pod);
    const container =
      subject.containers.find((each) => each.name === name) ?? subject.containers[0]!;
    const { at, en, ko } = clauseFor(new ContainerPlaces(subject, container, env), reason);
    return { is: reason.is, message: { en, ko }, place: at };
  }

  /** Returns why a Pod gets no node or, if one is given, why it does not get that image. */
  ofWait(pod: Pod, image?: string): WaitCause | undefined {
    const minute = Math.floor(this.#cluster.sim.now / MINUTE);
    if (minute !== this.#waits.minute) this.#waits = { minute, count: 0 };
    if (++this.#waits.count > WAITS_PER_MINUTE) return undefined;
    const subject = this.#subjectOf(pod);
    const fault =
      image === undefined
        ? noNodeFits.find(subject)[0]
        : imageNotFound.find(subject).find(({ value }) => value === image);
    if (!fault) return undefined;
    const { says, object = subject.key, field } = fault;
    return { says, place: { object, field } };
  }

  /** Returns the field of a workload for which admission still refuses its Pods. */
  refusedField(workload: KubeObject, message: string): FieldPath | undefined {
    return refusalOf(this.#subjectOf(workload), message)?.field;
  }

  #subjectOf(object: KubeObject): WorkloadSubject {
    const source = sourceOf(this.#cluster);
    const sources = (this.#sources ??= new Sources(source));
    sources.update();
    const evidence = new Evidence({ sources, machines: ClusterIndex.of(source), now: source.now });
    // A Pod is its own subject, because its workload's template may have changed since.
    return new WorkloadSubject(evidence, object as WorkloadObject);
  }
}
