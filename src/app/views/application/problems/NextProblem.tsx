import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { director } from '../../../base/stores/Director.ts';
import { useCurrentProblem, useProblems } from '../../../base/stores/problemStore.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import { nextProblem } from './currentProblem.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';

/** Renders the caption's button, and gives the caption the current problem. */
export function NextProblem() {
  const { t } = useTranslation('problems');
  const worded = useWorded();
  const problems = useProblems();
  const { key } = useCurrentProblem();
  const at = problems.findIndex((p) => problemKey(p) === key);
  const current = problems[at];
  useEffect(() => {
    if (!current) return undefined;
    return director.captions.claimNote('problem', {
      n: at + 1,
      tone: current.tone,
      text: worded(current.says),
    });
  }, [current, at, worded]);
  return (
    <Button className="problem-next" data-id="button/next-problem" onClick={nextProblem}>
      {t('next')}
    </Button>
  );
}
