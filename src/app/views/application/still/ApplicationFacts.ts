import type { Application, ObjectFields } from '../../../../protocol/application.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import type { ViewFacts } from '../../../base/picture/ViewProps.ts';

/** The application at the end of a run. */
export interface ApplicationFacts extends ViewFacts {
  readonly application: Application;
  readonly problems: readonly Finding[];
  readonly fields: readonly ObjectFields[];
}
