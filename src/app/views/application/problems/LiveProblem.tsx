import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { Button } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';
import { can } from '../../../base/stores/permissions.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { openSubview, useCanExplain } from '../openSubview.ts';
import { pictureOf } from './pictureOf.ts';
import { ProblemText } from './ProblemText.tsx';
import { RemedyButton } from './RemedyButton.tsx';
import { RemedyCommand } from './RemedyCommand.tsx';

const LateDetails = late(async () => (await import('./ProblemDetails.tsx')).ProblemDetails);

interface Props {
  readonly problem: Finding;
  /** Is called when a button is pressed. */
  readonly onTake?: () => void;
  /** It is shown in the picture that explains it, so it needs no link there. */
  readonly isInPicture?: boolean;
  /** Adds its line and its command, for which a callout is too small. */
  readonly isDetailed?: boolean;
  /** Is placed after the button. */
  readonly children?: ReactNode;
}

/** Renders one of the page's problems with its buttons, as the cells of a `.problem`. */
export function LiveProblem({ problem, onTake, isDetailed, isInPicture, children }: Props) {
  const { t } = useTranslation('problems');
  const n = useProblems((all) => all.indexOf(problem) + 1);
  const explaining = pictureOf(problem);
  const picture = useCanExplain(explaining?.show) && !isInPicture ? explaining : undefined;
  const buttons = (sentence: string, caveat: string) => (
    <Controls>
      <div className="problem-buttons flex-wrap">
        {can('change') ? (
          <RemedyButton
            problem={problem}
            dataId={`remedy/${problem.id}`}
            describedBy={problem.caveat ? `${sentence} ${caveat}` : sentence}
            onTake={onTake}
          />
        ) : (
          <RemedyCommand problem={problem} />
        )}
        {picture && (
          <Button
            look="link"
            data-id={`picture/${problem.id}`}
            aria-describedby={sentence}
            onClick={() => {
              onTake?.();
              openSubview(picture.show, picture.subject);
            }}
          >
            {t(`picture.${picture.show}`)}
          </Button>
        )}
        {children}
      </div>
    </Controls>
  );
  return (
    <>
      <ProblemText {...{ problem, n, buttons }} />
      {isDetailed && <LateDetails problem={problem} onLeave={onTake} />}
    </>
  );
}
