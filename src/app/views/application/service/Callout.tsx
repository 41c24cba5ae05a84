import { type ComponentType, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { ProblemText } from '../problems/ProblemText.tsx';
import { Actions } from './AccessActions.ts';
import { type Cause, causeOf, problemFor } from './causeOf.ts';
import { causeText } from './wording.ts';

/** The fixes for causes that the diagnosis does not report, or not yet. */
function Fixes({ access, cause }: { access: ServiceAccess; cause: Cause }) {
  const { t } = useTranslation('serviceAccess');
  const actions = use(Actions);
  const field = cause.id;
  if (!actions || (field !== 'port' && field !== 'targetPort')) return null;
  const value = cause.values![field === 'port' ? 'called' : 'socket']!;
  const { port } = access.ports[access.portIndex]!;
  return (
    <div className="problem-buttons flex-wrap">
      <Button
        look="primary"
        size="multiline"
        data-id="service/fix"
        onClick={() => actions.setPort(field, value)}
      >
        {t('set', { field, value })}
      </Button>
      {field === 'port' && !access.callers.client?.isConfigured && (
        <Button look="link" data-id="service/call" onClick={() => actions.callPort(port)}>
          {t('call', { port })}
        </Button>
      )}
    </div>
  );
}

/** The props of the callout. */
export interface CalloutProps {
  readonly access: ServiceAccess;
  readonly problems: readonly Finding[];
  /** Draws a problem with its buttons. */
  readonly Problem?: ComponentType<{ readonly problem: Finding; readonly n: number }> | undefined;
}

/** Names what is broken, with its fix. A detected problem keeps the sentence and the button that it has in the diagram. */
export function Callout({ access, problems, Problem = ProblemText }: CalloutProps) {
  const { t } = useTranslation('serviceAccess');
  const cause = causeOf(access);
  if (!cause) return null;
  const problem = problemFor(access, cause, problems);
  const isWarning = ['pending', 'unready', 'status'].includes(cause.id);
  const tone = problem?.tone ?? (isWarning ? 'amber' : 'red');
  return (
    <div className={`expose-callout problem framed ${tone}`} data-id="service/callout">
      {problem ? (
        <Problem problem={problem} n={problems.indexOf(problem) + 1} />
      ) : (
        <>
          <Mark name={isWarning ? 'n-pressure' : 'error'} />
          <p>
            <RichText text={causeText(cause, t)} />
          </p>
          <Fixes {...{ access, cause }} />
        </>
      )}
    </div>
  );
}
