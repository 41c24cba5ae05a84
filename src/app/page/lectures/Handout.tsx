import { ArrowLeft, Printer } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { lectureSections } from '../../../course/lessons/lecture/outline.ts';
import { plainTitle } from '../../base/kit/plainTitle.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { Button } from '../../base/kit/Button.tsx';
import { Select } from '../../base/kit/choices.tsx';
import type { Deck } from './Deck.ts';
import { isRecorded } from './Deck.ts';
import { FurtherReading } from './FurtherReading.tsx';
import { HandoutRow, PrintedSlide } from './HandoutRow.tsx';
import { closeHandout, photographLecture } from './lecturePlayer.ts';
import type { Photo } from './photograph.tsx';
import type { SlowCommand } from './Rehearsal.ts';
import { SlowNote } from './SlowNote.tsx';
import { StepProse } from './StepProse.tsx';
import { tellingSlide, withoutAnswer } from './tellingSlide.ts';

/** Paper is white, so the page is printed in the light theme. */
function printLight(): () => void {
  const { dataset } = document.documentElement;
  let theme = dataset['theme'];
  const listening = new AbortController();
  const before = (): void => {
    theme = dataset['theme'];
    dataset['theme'] = 'light';
  };
  window.addEventListener('beforeprint', before, listening);
  window.addEventListener('afterprint', () => (dataset['theme'] = theme), listening);
  return () => listening.abort();
}

function usePhotos({ lecture, outline }: Deck) {
  const [photos, setPhotos] = useState<readonly Photo[]>([]);
  const [slow, onSlow] = useState<SlowCommand>();
  /** Is undefined during the run, and then '' or why it has failed. */
  const [error, setError] = useState<string>();
  useEffect(() => {
    const abort = new AbortController();
    const onPhoto = (photo: Photo): void => setPhotos((all) => [...all, photo]);
    photographLecture({ lecture, outline }, { signal: abort.signal, onPhoto, onSlow }).then(
      () => setError(''),
      (cause: Error) => setError(cause.message),
    );
    return () => abort.abort();
  }, [lecture, outline]);
  return { photos, slow, error };
}

/** The notes and the question of a step, below its first slide. */
function Notes({ lecture, outline, photo }: Deck & { photo: Photo }) {
  const { t } = useTranslation('lecture');
  const { step } = outline[photo.step]!;
  return (['notes', 'ask'] as const).map(
    (field) =>
      step[field] && (
        <p key={field} data-recorded={isRecorded(step) || undefined}>
          <b className="dim">{t(field)}</b>{' '}
          <LessonText text={step[field]} vars={photo.slides[0]!.vars} language={lecture.language} />
        </p>
      ),
  );
}

/** What is printed. `chapter` is -1 for all. */
interface Choice {
  readonly chapter: number;
  readonly everySlide: boolean;
  readonly answers: boolean;
  readonly notes: boolean;
}

function isPrinted(photo: Photo, outline: Deck['outline'], choice: Choice): boolean {
  const { step, section } = outline[photo.step]!;
  if (![-1, section].includes(choice.chapter)) return false;
  const slides = choice.answers ? photo.slides : withoutAnswer(step, photo.slides);
  if (choice.everySlide) return photo.slide < slides.length;
  return photo.slide === tellingSlide(slides, step.kind === 'scene' ? step.scene : undefined);
}

function Choices({
  lecture,
  choice,
  choose,
}: Pick<Deck, 'lecture'> & { choice: Choice; choose: (choice: Choice) => void }) {
  const { t } = useTranslation('lecture');
  const sections = lectureSections(lecture);
  return (
    <>
      <Select
        label={t('chapters')}
        data-id="handout/chapter"
        values={[-1, ...sections.keys()]}
        value={choice.chapter}
        textOf={(i) => (i < 0 ? t('handout.all') : plainTitle(sections[i]!.title))}
        onChoose={(chapter) => choose({ ...choice, chapter })}
      />
      {(['everySlide', 'answers', 'notes'] as const).map((name) => (
        <label key={name} className="flex-row">
          <input
            type="checkbox"
            data-id={`handout/${name}`}
            checked={choice[name]}
            onChange={(e) => choose({ ...choice, [name]: e.target.checked })}
          />
          {t(`handout.${name}`)}
        </label>
      ))}
    </>
  );
}

/** A lecture on pages to print: one picture for each step, or every slide. Answers and notes are optional. */
export function Handout({ lecture, outline }: Deck) {
  const { t } = useTranslation('lecture');
  const { photos, slow, error } = usePhotos({ lecture, outline });
  const [choice, choose] = useState<Choice>({
    chapter: -1,
    everySlide: false,
    answers: false,
    notes: false,
  });
  useEffect(() => {
    return printLight();
  }, []);
  const isReady = error === '';
  const count = photos.length;
  const printed = photos.filter((photo) => isPrinted(photo, outline, choice));
  const all = isReady ? printed.length : Math.max(count, outline.at(-1)!.last);
  return (
    <main className="handout" data-id="handout" aria-busy={error === undefined}>
      <header className="flex-wrap">
        <Button look="bare" icon={ArrowLeft} data-id="handout/close" onClick={closeHandout}>
          {t('return')}
        </Button>
        <output className="grow">
          {error
            ? `${t('handout.failed')} ${error}`
            : t(isReady ? 'handout.ready' : 'handout.progress', { count, all })}
        </output>
        <SlowNote slow={slow} />
        <Choices {...{ lecture, choice, choose }} />
        <Button
          look="primary"
          icon={Printer}
          data-id="handout/print"
          disabled={!isReady}
          onClick={() => window.print()}
        >
          {t('handout.print')}
        </Button>
      </header>
      <article>
        {(choice.everySlide || printed[0]?.step !== 0 || outline[0]!.step.kind !== 'title') && (
          <h1>
            <LessonText text={lecture.title} language={lecture.language} />
          </h1>
        )}
        {printed.map((photo) => (
          <section key={`${photo.step}.${photo.slide}`}>
            {choice.everySlide ? (
              <>
                <PrintedSlide photo={photo} />
                <StepProse
                  step={outline[photo.step]!.step}
                  slides={photo.slides}
                  chosen={[photo.slide]}
                  language={lecture.language}
                />
              </>
            ) : (
              <HandoutRow {...{ lecture, outline, photo }} />
            )}
            <FurtherReading
              step={outline[photo.step]!.step}
              language={lecture.language}
              heading={t('handout.reading')}
              isPrinted
            />
            {choice.notes && (photo.slide === 0 || !choice.everySlide) && (
              <Notes {...{ lecture, outline, photo }} />
            )}
          </section>
        ))}
      </article>
    </main>
  );
}
