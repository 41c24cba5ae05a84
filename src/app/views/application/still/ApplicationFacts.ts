import type { Application, ObjectFields } from '../../../../protocol/application.ts';
import type { LoadAnswer } from '../../../../protocol/load.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import type { Rollout } from '../../../../protocol/rollout.ts';
import type { StillRules } from '../../../base/picture/readRules.ts';
import type { ViewFacts } from '../../../base/picture/ViewProps.ts';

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
}
