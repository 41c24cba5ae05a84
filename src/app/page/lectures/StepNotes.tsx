import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { secondsOf } from '../../../course/lessons/lecture/outline.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { clockOf } from './clockOf.ts';
import { isRecorded } from './Deck.ts';
import type { OpenLecture } from './lecturePlayer.ts';
import { photographNext } from './lecturePlayer.ts';
import { SlideCopy } from './SlideCopy.tsx';
import { slideProse } from './slideProse.ts';
import { SlideText } from './SlideText.tsx';
import { StepProse } from './StepProse.tsx';
import type { Place } from './Walk.ts';

/** The picture of the next slide. */
function NextSlide({ step, slide }: Place) {
  const [photo, setPhoto] = useState<Element>();
  useEffect(() => {
    let isWanted = true;
    photographNext({ step, slide }).then((next) => isWanted && setPhoto(next), reportFailure);
    return () => void (isWanted = false);
  }, [step, slide]);
  return <SlideCopy of={photo} />;
}

/** The planned time of the current step, its prose, its notes, its question, and the next slide. */
export function StepNotes({ open }: { open: OpenLecture }) {
  const { t, i18n } = useTranslation('lecture');
  const { entry, outline, shown } = open;
  if (!shown) return null;
  const { language, chapters } = entry.lecture;
  const { step, begins } = outline[shown.step]!;
  const { vars } = shown.slides[shown.slide]!;
  const following = outline[shown.step + 1]?.step;
  const next =
    shown.slides[shown.slide + 1] ?? (following && { at: 0, vars, text: following.text });
  const times = [begins, begins + step.takes, secondsOf(chapters)].map(clockOf);
  const spoken = slideProse(step, shown.slides).findLastIndex(
    (text, i) => text && i <= shown.slide,
  );
  return (
    <div className="step-notes" data-id="region/notes">
      <p className="plan">{t('plan', { from: times[0], to: times[1], all: times[2] })}</p>
      {spoken >= 0 && (
        <section>
          <h2 className="subheading">{t('prose')}</h2>
          <StepProse {...{ step, language }} slides={shown.slides} chosen={[spoken]} />
        </section>
      )}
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
        {next && (
          <NextSlide
            key={`${i18n.language} ${open.presses}`}
            step={shown.step}
            slide={shown.slide}
          />
        )}
        <p>{next ? <SlideText slide={next} language={language} /> : t('end')}</p>
      </section>
    </div>
  );
}
