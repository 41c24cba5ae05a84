import type { InferOutput, ObjectSchema } from 'valibot';
import type { EvidenceFields } from '../../../lessons/lecture/evidence.ts';
import type { drawing } from '../../../lessons/lecture/picture.ts';
import type { Application } from '../../../protocol/application.ts';
import type { LossRun } from '../../../protocol/failover.ts';
import type { Journey } from '../../../protocol/journey.ts';
import type { PodInside } from '../../../protocol/podInside.ts';
import type { Size } from '../kit/geometry.ts';
import type { ListedObject } from './readNamespaces.ts';

/** The fields with which a lecture's step or an experiment chooses a view. */
export type ViewFields = InferOutput<ObjectSchema<typeof drawing, undefined>> &
  Pick<EvidenceFields, 'hide'>;

/** What a view needs besides the cluster's rows. */
export interface ViewFacts {
  /** The moment of the cluster, µs. */
  readonly at: number;
  /** The step's actions have not run yet. */
  readonly isBefore?: boolean;
  /** The uids of the Pods that the step is about to delete, or has created. */
  readonly markedPods?: readonly string[];
  /** The names of the Pods that it has deleted, with the uids of their owners. */
  readonly gonePods?: readonly { readonly name: string; readonly owner: string }[];
  /** The Pod with which it has replaced the one in `inside`, and what became of the files. */
  readonly successor?: PodInside | undefined;
  /** How clusters with the step's numbers of members lose their machines. */
  readonly losses?: readonly LossRun[];
  /** What the namespaces contain besides Pods. */
  readonly listed?: readonly ListedObject[];
  /** The part of the application that the view `service` draws. */
  readonly service?: Application | undefined;
  /** The request that the Application view draws. */
  readonly journey?: Journey | undefined;
  /** The text of the step's file. */
  readonly file?: string | undefined;
}

/** The input of a picture that draws a view of the page. */
export interface ViewProps {
  /** Its variables are filled in. */
  readonly step: ViewFields;
  readonly slide: ViewFacts;
  readonly box: Size;
}
