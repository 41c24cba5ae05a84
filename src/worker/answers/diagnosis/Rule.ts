import type { PersistentVolume } from '../../../engine/api/core/persistentvolume/fields.ts';
import type { APIService } from '../../../engine/api/apiregistration/apiservice/fields.ts';
import type { MutatingWebhookConfiguration } from '../../../engine/api/admissionregistration/webhookFields.ts';
import type { HorizontalPodAutoscaler } from '../../../engine/api/autoscaling/horizontalpodautoscaler/fields.ts';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { PersistentVolumeClaim } from '../../../engine/api/core/persistentvolumeclaim/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { PodDisruptionBudget } from '../../../engine/api/policy/poddisruptionbudget/fields.ts';
import type { Finding, ProblemId } from '../../../protocol/problems.ts';
import type { GatewaySubject, RouteSubject } from './GatewaySubject.ts';
import type { IngressSubject } from './IngressSubject.ts';
import type { ServiceSubject } from './ServiceSubject.ts';
import type { Subject } from './Subject.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';

/** What rules can examine. */
export interface Subjects {
  readonly ingress: IngressSubject;
  readonly gateway: GatewaySubject;
  readonly route: RouteSubject;
  readonly service: ServiceSubject;
  readonly workload: WorkloadSubject;
  readonly claim: Subject<PersistentVolumeClaim>;
  readonly volume: Subject<PersistentVolume>;
  readonly apiService: Subject<APIService>;
  /** A CustomResourceDefinition whose names are not accepted. */
  readonly definition: Subject;
  readonly autoscaler: Subject<HorizontalPodAutoscaler>;
  readonly budget: Subject<PodDisruptionBudget>;
  readonly node: Subject<Node>;
  readonly namespace: Subject;
  /** A configuration of mutating or validating webhooks. */
  readonly webhooks: Subject<MutatingWebhookConfiguration>;
  /** An object of any kind that is deleted and has finalizers. */
  readonly held: Subject;
}

/** A problem's button. */
export type Action = Pick<Finding, 'button' | 'remedy' | 'caveat'>;

/** A fault as a rule reports it. `object` and `at` default to the subject, the button to its line. */
export interface Fault
  extends
    Pick<Finding, 'field' | 'says'>,
    Partial<
      Pick<
        Finding,
        | 'object'
        | 'at'
        | 'other'
        | 'storage'
        | 'selector'
        | 'failedProbes'
        | 'value'
        | 'symptom'
        | 'counterparts'
      >
    > {
  readonly action?: Action | undefined;
  readonly pods?: readonly Pod[];
  /**
   * Faults of one rule with the same identity are one problem, also across subjects. The default
   * is `object` with `field`.
   */
  readonly identity?: string;
  /** It is a consequence, and hidden, if another fault breaks one of these. */
  readonly dependsOn?: readonly string[];
  /** What it breaks; the default is `at`. */
  readonly breaks?: readonly string[];
}

/** One kind of problem. `find` reads the cluster only through its subject. */
export interface Rule<Of extends keyof Subjects> {
  readonly id: ProblemId;
  readonly of: Of | readonly Of[];
  /** The default is red. */
  readonly tone?: 'amber';
  find(subject: Subjects[Of]): readonly Fault[];
}
