import type { Application, ObjectFields } from '../../../../protocol/application.ts';
import type { LoadAnswer } from '../../../../protocol/load.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import type { PodRow } from '../../../../protocol/rows.ts';
import type { StillRules } from '../../../base/picture/readRules.ts';
import type { ViewFacts } from '../../../base/picture/ViewProps.ts';
import type { Family } from '../../objects/ownership.ts';

/** What the diagram knows about its action. */
export interface DiagramAction extends ViewFacts {
  /** The part of the application that the view `service` draws. */
  readonly service?: Application | undefined;
}

/** The application at the end of a run. */
export interface ApplicationFacts extends DiagramAction {
  readonly application: Application;
  readonly load: LoadAnswer | undefined;
  readonly rollouts: readonly Rollout[];
  readonly problems: readonly Finding[];
  readonly rules: StillRules;
  readonly fields: readonly ObjectFields[];
  readonly namespaces: readonly string[];
  readonly pods: readonly PodRow[];
  /** The uid of the selected object, or ''. */
  readonly selected: string;
  /** Set if the picture is about an object for which the diagram has no card, such as a ReplicaSet. */
  readonly owners: { readonly uid: string; readonly family: Family } | undefined;
  /** A prediction is open, so a request shows only what its client saw. */
  readonly hidesCauses?: boolean;
}
