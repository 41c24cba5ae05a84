import type { ReactNode } from 'react';
import type { ComparedRun } from '../../../course/lessons/experiment/ExperimentRun.ts';
import { ExperimentText } from './ExperimentText.tsx';
import { useRunSentence } from '../pictures/loadPicture.ts';
import type { PictureFacts } from '../../base/picture/PictureEntry.ts';
import { RichText } from '../../base/kit/RichText.tsx';

interface Props {
  readonly run: ComparedRun<PictureFacts>;
  readonly language: string;
  /** The note that is being played or the event that the reader has moved to, or ''. */
  readonly event: string;
  readonly children: ReactNode;
}

/** The conclusion of a run: the author's sentence if its condition holds, and else the picture's own. */
export function RunCaption({ run, language, event, children }: Props) {
  const pictured = useRunSentence(run.picture);
  const recorded = !run.picture && run.time?.explanation?.caption;
  const text = run.sentence ?? (recorded && { ...recorded });
  const conclusion = text ? (
    <ExperimentText text={text} language={language} />
  ) : (
    <RichText text={pictured} />
  );
  return (
    <div className="experiment-caption prose" data-event={event !== ''}>
      <p aria-live="polite" aria-atomic data-id="experiment/caption">
        {event || (run.status === 'done' && conclusion)}
      </p>
      {children}
    </div>
  );
}
