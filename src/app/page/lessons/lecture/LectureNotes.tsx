import { StepBack, StepForward } from 'lucide-react';
import type { RefObject } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { secondsOf } from '../../../../lessons/lecture/outline.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Elapsed } from '../../../base/kit/Elapsed.tsx';
import { Mirror } from '../../../base/kit/Mirror.tsx';
import { OwnNotes } from '../../../base/kit/OwnNotes.tsx';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { LessonText } from '../LessonText.tsx';
import { clockOf } from './clockOf.ts';
import type { OpenLecture } from './lecturePlayer.ts';
import { moveLecture, photographNext } from './lecturePlayer.ts';
import { SlideCopy } from './SlideCopy.tsx';
import { SlideText } from './SlideText.tsx';

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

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
              <p>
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

interface Props {
  readonly open: OpenLecture;
  /** The slide in the audience's window, and whether that window is black. */
  readonly view: RefObject<HTMLElement | null>;
  readonly blank: boolean;
  readonly onBlank: () => void;
}

/** The presenter's window of a lecture. */
export function LectureNotes({ open, view, blank, onBlank }: Props) {
  const { t } = useTranslation('notes');
  const { title, language } = open.entry.lecture;
  return (
    <main className="notes lecture-notes">
      <header className="flex-row">
        <b className="grow cut">
          <LessonText text={title} language={language} />
        </b>
        <Elapsed began={open.began} />
      </header>
      <section className="flex-column">
        <h2>{t(blank ? 'classSeesNothing' : 'classSees')}</h2>
        <Mirror of={view} />
        <OwnNotes />
      </section>
      <section>
        <StepNotes open={open} />
      </section>
      <footer className="flex-row">
        <Button icon={StepBack} onClick={() => moveLecture(-1)}>
          {t('back')}
        </Button>
        <Button look="primary" onClick={() => moveLecture(1)}>
          {t('forward')} <StepForward {...ICON} />
        </Button>
        <span className="grow" />
        <Button onClick={onBlank}>
          {t('blank')} <kbd>B</kbd>
        </Button>
      </footer>
    </main>
  );
}
