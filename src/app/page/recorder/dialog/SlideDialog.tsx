import { Camera, ChevronLeft, ChevronRight, Play } from 'lucide-react';
import { memo, type MouseEvent, useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { Segmented } from '../../../base/kit/choices.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { late } from '../../../base/kit/late.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { TOUCH } from '../../presenter/screens.ts';
import { EvidenceSection } from '../evidence/EvidenceSection.tsx';
import type { SlideEvidence } from '../evidence/SlideEvidence.ts';
import { presentRecording } from '../openRecording.ts';
import { previewImage } from '../preview/previewImage.ts';
import { SlidePreview } from '../preview/SlidePreview.tsx';
import type { RecordedSlide, Recording } from '../Recording.ts';
import { hasMoment, runOf } from '../Recording.ts';
import { replaceImage } from '../strip/imageActions.ts';
import { change, setChapterStart } from '../strip/slideActions.ts';
import { retakeEntries } from '../strip/slideMenus.ts';
import { selectSlide } from '../strip/stripStore.ts';
import { usePendingSlides } from '../addSlide.ts';
import { useRecording } from '../useRecording.ts';
import { ImageField } from './ImageField.tsx';
import { QuestionFields } from './QuestionFields.tsx';
import { TextField } from './TextField.tsx';
import './slideDialog.css';

const ExperimentFields = late(
  async () => (await import('./ExperimentFields.tsx')).ExperimentFields,
);

/** Its lists grow with the run, so typing must not render it. */
const Evidence = memo(EvidenceSection);

function Preview({ slide }: { slide: RecordedSlide }) {
  const { t } = useTranslation('strip');
  const [isAnswered, setAnswered] = useState(false);
  const caveat = hasMoment(slide) && previewImage(slide).caveat;
  return (
    <>
      <SlidePreview isLarge slide={slide} isAnswered={isAnswered} />
      {slide.kind === 'question' && (
        <Segmented
          label={t('preview')}
          values={[false, true]}
          value={isAnswered}
          textOf={(is) => t(is ? 'question.answer' : 'question.title')}
          onChoose={setAnswered}
        />
      )}
      {caveat && <p className="fine-print">{t(`preview.${caveat}`)}</p>}
    </>
  );
}

function Form({ recording, index }: { recording: Recording; index: number }) {
  const { t } = useTranslation('strip');
  const slide = recording.slides[index]!;
  const { id, kind, chapter } = slide;
  const changeEvidence = useCallback((evidence: SlideEvidence) => change(id, { evidence }), [id]);
  return (
    <div className="recorded-form">
      <div className="spaced">
        <Preview slide={slide} />
      </div>
      <div className="spaced">
        <TextField
          id={id}
          name="title"
          label={t(kind === 'question' ? 'question.title' : 'edit.title')}
          value={slide.title}
        />
        {kind === 'recap' ? (
          <TextField id={id} name="points" label={t('edit.points')} value={slide.points} rows={7} />
        ) : (
          <TextField
            id={id}
            name="text"
            label={t(kind === 'title' ? 'edit.subtitle' : 'edit.text')}
            value={slide.text}
            rows={kind === 'moment' ? 3 : 2}
          />
        )}
        {kind === 'figure' && (
          <>
            <TextField id={id} name="alt" label={t('edit.alt')} value={slide.alt} rows={2} />
            <ImageField replaces onFiles={([file]) => replaceImage(id, file!)} />
          </>
        )}
        {kind === 'moment' && (
          <TextField id={id} name="command" label={t('edit.command')} value={slide.command} />
        )}
        {kind === 'question' && <QuestionFields slide={slide} />}
        {kind === 'experiment' && <ExperimentFields slide={slide} />}
        {hasMoment(slide) && (
          <Evidence
            actions={runOf(recording, slide).actions}
            at={slide.at}
            hasFocus={'focus' in slide.picture}
            evidence={slide.evidence}
            onChange={changeEvidence}
          />
        )}
        <TextField id={id} name="prose" label={t('edit.prose')} value={slide.prose} rows={3} />
        {kind === 'question' && (
          <TextField
            id={id}
            name="answerProse"
            label={t('edit.answerProse')}
            value={slide.answerProse}
            rows={2}
          />
        )}
        {index > 0 && (
          <label className="flex-row">
            <input
              type="checkbox"
              checked={chapter !== undefined}
              onChange={(event) => setChapterStart(id, event.target.checked)}
            />
            {t('startChapter')}
          </label>
        )}
        {chapter !== undefined && (
          <TextField id={id} name="chapter" label={t('edit.chapter')} value={chapter} />
        )}
      </div>
      <TextField id={id} name="notes" label={t('edit.notes')} value={slide.notes} rows={3} />
    </div>
  );
}

interface Props {
  readonly id: string | undefined;
  /** The text that is selected, so that typing replaces it. */
  readonly field: string | undefined;
  readonly onClose: () => void;
}

/** Edits a slide beside its preview. Every valid change is saved at once. */
export function SlideDialog({ id, field, onClose }: Props) {
  const { t } = useTranslation(['strip', 'recording', 'keys']);
  const { recording, notice } = useRecording();
  const [earlierNotice] = useState(notice);
  const isBusy = usePendingSlides((count) => count > 0);
  const slides = recording?.slides ?? [];
  const index = slides.findIndex((slide) => slide.id === id);
  const slide = slides[index];
  // Another tab can delete the slide.
  useEffect(() => {
    if (!slide) onClose();
  }, [slide, onClose]);
  if (!recording || !slide) return null;
  const turn = (to: number) => ({
    'aria-disabled': !slides[to],
    onClick: () => selectSlide((slides[to] ?? slide).id),
  });
  const focusField = (event: Event): void => {
    event.preventDefault();
    const dialog = event.target as HTMLElement;
    // A phone's keyboard would cover the slide.
    if (!field && matchMedia(TOUCH).matches) return dialog.focus();
    const input = dialog.querySelector<HTMLInputElement>(
      `[data-id="recording/slide-${field ?? 'title'}"]`,
    );
    input?.focus();
    if (field) input?.select();
  };
  // A refused text is not saved, so Done leads back to it. Escape discards it.
  const finish = ({ currentTarget }: MouseEvent): void => {
    const refused = currentTarget
      .closest('.recorded-dialog')!
      .querySelector<HTMLInputElement>('[aria-invalid="true"]');
    if (refused?.value) refused.focus();
    else onClose();
  };
  const news = notice === earlierNotice ? undefined : notice;
  return (
    <Dialog
      className="recorded-dialog fields"
      title={t('slideOf', { number: index + 1, total: slides.length })}
      about={t('edit.about')}
      onOpenAutoFocus={focusField}
      onClose={onClose}
    >
      <Form key={slide.id} recording={recording} index={index} />
      <div className="dialog-corner flex-row">
        <IconButton icon={ChevronLeft} label={t('keys:slides.previous')} {...turn(index - 1)} />
        <IconButton icon={ChevronRight} label={t('keys:slides.next')} {...turn(index + 1)} />
      </div>
      <footer>
        <output className={news?.tone ? `${news.tone}-note` : 'fine-print'}>
          {isBusy ? t('capturing') : news?.text}
        </output>
        {hasMoment(slide) && (
          <LazyMenu
            name={t('retake')}
            dataId="recording/retake"
            className="btn"
            entries={() => retakeEntries(slide.id)}
          >
            <Camera size={16} strokeWidth={1.75} aria-hidden /> {t('retake')}
          </LazyMenu>
        )}
        <Button icon={Play} onClick={() => void presentRecording(index)}>
          {t('edit.present')}
        </Button>
        <Button look="primary" data-id="recording/done" onClick={finish}>
          {t('recording:done')}
        </Button>
      </footer>
    </Dialog>
  );
}
