import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { secondsOf } from '../../../../lessons/lecture/outline.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { LessonText } from '../LessonText.tsx';
import { clockOf } from './clockOf.ts';
import { isRecorded } from './Deck.ts';
import type { OpenLecture } from './lecturePlayer.ts';
import { photographNext } from './lecturePlayer.ts';
import { SlideCopy } from './SlideCopy.tsx';
import { SlideText } from './SlideText.tsx';

/** The picture of the next slide, once its chapter has been run. */
function NextSlide({ open: { shown, busy } }: { open: OpenLecture }) {
  const [photo, setPhoto] = useState<Element>();
  useEffect(() => {
    if (!shown || busy) return;
    let isWanted = true;
    photographNext(shown).then((next) => isWanted && setPhoto(next), reportFailure);
    return () => void (isWanted = false);
  }, [shown, busy]);
  return photo && <SlideCopy of={photo} />;
}

/** The planned time of the current step, its notes, its question, and the next slide. */
export function StepNotes({ open }: { open: OpenLecture }) {
  const { t } = useTranslation('lecture');
  const { entry, outline, shown } = open;
  if (!shown) return null;
  const { language, chapters } = entry.lecture;
  const { step, begins } = outline[shown.step]!;
  const { vars } = shown.slides[shown.slide]!;
  const following = outline[shown.step + 1]?.step;
  const next =
    shown.slides[shown.slide + 1] ?? (following && { at: 0, vars, text: following.text });
  const times = [begins, begins + step.takes, secondsOf(chapters)].map(clockOf);
  return (
    <div className="step-notes" data-id="region/notes">
      <p className="plan">{t('plan', { from: times[0], to: times[1], all: times[2] })}</p>
      {(['notes', 'ask'] as const).map(
        (field) =>
          step[field] && (
            <section key={field} className={`of-${field}`}>
              <h2 className="subheading">{t(field)}</h2>
              <p data-recorded={isRecorded(step) || undefined}>
                <LessonText text={step[field]} vars={vars} language={language} />
              </p>
            </section>
          ),
      )}
      <section className="of-next">
        <h2 className="subheading">{t('next')}</h2>
        <NextSlide open={open} />
        <p>{next ? <SlideText slide={next} language={language} /> : t('end')}</p>
      </section>
    </div>
  );
}
