import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { Button, IconButton } from '../../base/kit/Button.tsx';
import { pageClock } from '../../base/kit/pageClock.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { hasCommands } from '../../base/stores/hasCommands.ts';
import { isOpen, useIsOpen } from '../../base/item/itemStore.ts';
import { photographDraft } from '../lectures/lecturePlayer.ts';
import type { Photo } from '../lectures/photograph.tsx';
import type { SlowCommand } from '../lectures/Rehearsal.ts';
import { SlideCopy } from '../lectures/SlideCopy.tsx';
import { SlowNote } from '../lectures/SlowNote.tsx';
import type { Place } from '../lectures/Walk.ts';
import { TYPING_PAUSE_MS, useLessonDraft } from '../curriculum/draft/draft.ts';

/** Returns the slides of a chapter. After a change they are replaced one by one. */
function usePhotos(lecture: Lecture, chapter: number) {
  const { i18n } = useTranslation('lecture');
  const [photos, setPhotos] = useState<readonly Photo[]>([]);
  const [slow, onSlow] = useState<SlowCommand>();
  const [drawn, setDrawn] = useState('');
  const key = JSON.stringify([i18n.language, chapter, lecture]);
  const run = useEffectEvent(async (signal: AbortSignal) => {
    const onPhoto = (photo: Photo): void =>
      setPhotos((all) => [
        ...all.filter((p) => p.step !== photo.step || p.slide !== photo.slide),
        photo,
      ]);
    await photographDraft({ lecture, outline: lectureOutline(lecture) }, chapter, {
      signal,
      onPhoto,
      onSlow,
    });
  });
  useEffect(() => {
    const abort = new AbortController();
    const cancel = pageClock.after(
      TYPING_PAUSE_MS,
      () => void run(abort.signal).then(() => abort.signal.aborted || setDrawn(key)),
    );
    return () => {
      cancel();
      abort.abort();
    };
  }, [key]);
  return { photos, slow, isBusy: drawn !== key };
}

interface Props {
  readonly lecture: Lecture;
  /** The index of the step that has the caret. */
  readonly step: number;
}

function Slides({ lecture, step: atCaret }: Props) {
  const { t } = useTranslation('lecture');
  const outline = lectureOutline(lecture);
  const [chosen, choose] = useState<Place & { atCaret: number }>();
  if (chosen && (chosen.atCaret !== atCaret || !outline[chosen.step])) choose(undefined);
  const { step, slide: wanted } =
    chosen && outline[chosen.step] ? chosen : { step: atCaret, slide: 0 };
  const { photos, slow, isBusy } = usePhotos(lecture, outline[step]!.chapter);
  const own = photos.filter((p) => p.step === step);
  const count = own.at(-1)?.slides.length ?? 1;
  const slide = Math.min(wanted, count - 1);
  const photo = own.find((p) => p.slide === slide);
  const button = (by: 1 | -1, Icon: typeof ChevronLeft) => {
    const isWithin = slide + by >= 0 && slide + by < count;
    const to = isWithin
      ? { step, slide: slide + by }
      : { step: step + by, slide: by > 0 ? 0 : Infinity };
    const name = by > 0 ? 'after' : 'before';
    return (
      <IconButton
        icon={Icon}
        label={t(`preview.${name}`)}
        data-id={`preview/${name}`}
        disabled={!outline[to.step]}
        onClick={() => choose({ ...to, atCaret })}
      />
    );
  };
  return (
    <div className="slide-preview flex-row" data-id="editor/slide" aria-busy={isBusy}>
      {button(-1, ChevronLeft)}
      <div>
        <SlideCopy of={photo?.element} />
        {slow ? <SlowNote slow={slow} /> : !photo && <output>{t('preparing')}</output>}
      </div>
      {button(1, ChevronRight)}
    </div>
  );
}

/** Returns whether running the slides would end a lesson or clear a terminal that was used. */
function interruptsUser(): boolean {
  return isOpen('lesson') || hasCommands(readCluster());
}

/** The slides of the step that is being written. They wait for a press if they would interrupt the user. */
export function SlidePreview(props: Props) {
  const { t } = useTranslation('lecture');
  const [isOn, setOn] = useState(() => !interruptsUser());
  // After a lecture, nothing is left to interrupt, and the page may still have its cluster's rows.
  const wasPresented = useLessonDraft((draft) => draft.wasPresented);
  if (useIsOpen('lecture')) return null;
  if (isOn || wasPresented) return <Slides {...props} />;
  return (
    <p className="slide-preview dim flex-row">
      <Button data-id="preview/show" onClick={() => setOn(true)}>
        {t('preview.show')}
      </Button>
      {t('preview.about')}
    </p>
  );
}
