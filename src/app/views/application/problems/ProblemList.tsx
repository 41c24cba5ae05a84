import { Popover } from 'radix-ui';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { problemKey } from '../../../base/stores/problemKey.ts';
import { goToProblem } from './currentProblem.ts';
import { LiveProblem } from './LiveProblem.tsx';

/** `kubarium run` and `problems()` have the rest. */
const LISTED_MAX = 100;

interface Props {
  readonly problems: readonly Finding[];
  readonly children: ReactNode;
}

/** Renders a button that opens a list of problems, each with its remedy and its object. */
export function ProblemList({ problems, children }: Props) {
  const { t } = useTranslation('problems');
  const [open, setOpen] = useState(false);
  const name = t('count', { count: problems.length });
  const tone = problems.some((p) => p.tone === 'red') ? 'red' : 'amber';
  const goTo = (problem: Finding): void => {
    setOpen(false);
    goToProblem(problem);
  };
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger
        className={`btn problem-count ${tone}`}
        data-id="button/problems"
        aria-label={name}
      >
        {children}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="menu problem-list"
          aria-label={name}
          align="end"
          sideOffset={6}
          collisionPadding={8}
          // A remedy may have moved the focus to a line of the editor.
          onCloseAutoFocus={(e) => document.activeElement !== document.body && e.preventDefault()}
        >
          <ol>
            {problems.slice(0, LISTED_MAX).map((problem) => (
              <li key={problemKey(problem)} className="problem prose">
                <LiveProblem problem={problem} isDetailed onTake={() => setOpen(false)}>
                  <Button look="link" title={t('show')} onClick={() => goTo(problem)}>
                    {problem.component ? problem.at : problem.object.replace('/', ' ')}
                  </Button>
                </LiveProblem>
              </li>
            ))}
          </ol>
          {problems.length > LISTED_MAX && (
            <p className="title">{t('more', { n: problems.length - LISTED_MAX })}</p>
          )}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
