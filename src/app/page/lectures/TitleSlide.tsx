import { useTranslation } from 'react-i18next';
import type { Lecture, StepOf } from '../../../course/lessons/lecture/Lecture.ts';
import { lectureSections, secondsOf } from '../../../course/lessons/lecture/outline.ts';
import { keyName } from '../../base/kit/keyName.ts';
import { KEYS } from '../../base/kit/keys.ts';
import { late } from '../../base/kit/late.tsx';
import { useMedia } from '../../base/kit/useMedia.ts';
import { isLoopback } from '../../base/link/isLoopback.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { TOUCH } from '../presenter/screens.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { keyToLive } from './liveKeys.ts';
import { QR_LINK_MAX } from './qrLimit.ts';
import { SlideFigure } from './pictures/SlideFigure.tsx';

const QrCode = late(async () => (await import('./QrCode.tsx')).QrCode);

/** The keys that the first slide names. */
const NAMED = {
  presenter: ['step', 'stepBack', 'notesHere', 'notes', 'fullScreen'],
  lecture: ['chapters', 'live', 'handout'],
} as const;

/** Says how to move through the lecture. */
function Instructions() {
  const { t } = useTranslation(['presenter', 'keys']);
  const live = keyToLive(useIsOpen('slidesOfArticle'));
  if (useMedia(TOUCH)) return t('swipe');
  return [
    ...NAMED.presenter.map((id) => [KEYS.presenter[id][0], t(id)] as const),
    ...NAMED.lecture.map(
      (id) => [id === 'live' ? live : KEYS.lecture[id][0], t(`keys:lecture.${id}`)] as const,
    ),
  ].map(([key, label]) => (
    <span key={key}>
      <kbd>{keyName(key)}</kbd> {label}
    </span>
  ));
}

interface TitleProps {
  readonly step: StepOf<'title'>;
  readonly lecture: Lecture;
  /** The lecture's first slide also has the keys, and its plan unless it has a figure. */
  readonly isFirst: boolean;
}

/** The title of a lecture or of a chapter. */
export function TitleSlide({ step, lecture, isFirst }: TitleProps) {
  const { t } = useTranslation('lecture');
  const { language } = lecture;
  const chapters = lectureSections(lecture);
  return (
    <div className="slide-title fills">
      <div>
        <h1 data-id="caption" aria-live="polite">
          <LessonText text={step.text} language={language} />
        </h1>
        <svg width="420" height="16" viewBox="0 0 420 16" aria-hidden="true">
          <path d="M3 8H417" />
          {[70, 210, 350].map((x) => (
            <circle key={x} cx={x} cy={8} r={7} />
          ))}
        </svg>
        <p>
          <LessonText text={step.about} language={language} />
        </p>
      </div>
      {step.figure && (
        <SlideFigure figure={step.figure} files={lecture.files} language={language} />
      )}
      {isFirst && !step.figure && chapters.length > 1 && (
        <ol className="surface" aria-label={t('chapters')}>
          {[...chapters.entries()].map(([i, chapter]) => (
            <li key={i}>
              <LessonText text={chapter.title} language={language} />
              <small>
                {t('minutes', { minutes: Math.max(1, Math.round(secondsOf([chapter]) / 60)) })}
              </small>
            </li>
          ))}
        </ol>
      )}
      {isFirst && (
        <footer>
          <Instructions />
        </footer>
      )}
    </div>
  );
}

/** The points to remember, and a link for the class. */
export function RecapSlide({ step, language }: { step: StepOf<'recap'>; language: string }) {
  const { t } = useTranslation('lecture');
  const { origin, pathname } = window.location;
  const link = step.link && origin + pathname + step.link;
  return (
    <div className="slide-recap fills">
      <h1 data-id="caption" aria-live="polite">
        <LessonText text={step.text} language={language} />
      </h1>
      <ol className="flex-column">
        {[...step.points.entries()].map(([i, text]) => (
          <li key={i} className="flex-row prose">
            <i className="centring" aria-hidden>
              {i + 1}
            </i>
            <LessonText text={text} language={language} />
          </li>
        ))}
      </ol>
      {link && (
        <p className={`surface flex-column ${link.length <= QR_LINK_MAX ? 'scanned' : ''}`}>
          {link.length <= QR_LINK_MAX && <QrCode text={link} />}
          {t(isLoopback(link) ? 'onlyHere' : 'forClass')}
          <a href={link} target="_blank" rel="noreferrer" data-id="lecture/link">
            {link.replace(/^https?:\/\//, '')}
          </a>
        </p>
      )}
    </div>
  );
}
