import { ChevronLeft, ChevronRight, Play } from 'lucide-react';
import type { ChangeEvent } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { presentRecording } from './openRecording.ts';
import { problemText } from './problemText.ts';
import type { Recording } from './Recording.ts';
import { chaptersOf, hasMoment } from './Recording.ts';
import { editSlide } from './recordingStore.ts';

interface Props {
  readonly recording: Recording;
  readonly index: number;
  /** Opens another slide, or closes the dialog. */
  readonly onMove: (index?: number) => void;
}

type Field = 'title' | 'text' | 'command' | 'notes' | 'chapter';

/** Edits the texts of a slide. Every valid change is saved at once. */
export function SlideDialog({ recording, index, onMove }: Props) {
  const { t } = useTranslation('recording');
  const { slides } = recording;
  const slide = slides[index]!;
  const chapter = chaptersOf(recording).find((one) => one.slides.includes(slide))!;
  const [refused, setRefused] = useState<{ field: Field; value: string; reason: string }>();
  const saved = { command: '', ...slide, chapter: chapter.title };
  const first = slides.indexOf(chapter.slides[0]!) + 1;
  const last = first + chapter.slides.length - 1;
  const bind = (field: Field) => ({
    value: refused?.field === field ? refused.value : saved[field],
    'aria-invalid': refused?.field === field,
    'data-id': `recording/slide-${field}`,
    onChange({ target: { value } }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) {
      const problem = editSlide((field === 'chapter' ? chapter.slides[0]! : slide).id, {
        [field]: value,
      });
      setRefused(problem && { field, value, reason: problemText(problem) });
    },
  });
  const turn = (to: number) => ({
    disabled: !slides[to],
    onClick() {
      setRefused(undefined);
      onMove(to);
    },
  });
  return (
    <Dialog
      className="recorded-dialog fields"
      title={t('slideOf', { number: index + 1, total: slides.length })}
      about={t('edit.about')}
      onClose={() => onMove()}
    >
      <div className="recorded-form">
        {hasMoment(slide) && slide.thumbnail && (
          <div className="spaced">
            <img className="surface" src={slide.thumbnail} alt="" />
            <p className="fine-print">{t('edit.thumbnail')}</p>
          </div>
        )}
        <div className="spaced">
          <label>
            {t('edit.title')}
            <input {...bind('title')} />
          </label>
          <label>
            {t('edit.text')}
            <textarea rows={3} {...bind('text')} />
          </label>
          <label>
            {t('edit.command')}
            <input spellCheck={false} {...bind('command')} />
          </label>
          <label>
            {t('edit.notes')}
            <textarea rows={3} {...bind('notes')} />
          </label>
          <label>
            {first === last ? t('edit.chapter') : t('edit.sharedChapter', { first, last })}
            <input {...bind('chapter')} />
          </label>
        </div>
      </div>
      {refused && (
        <p className="error-note" role="alert">
          {refused.reason}
        </p>
      )}
      <footer>
        <IconButton icon={ChevronLeft} label={t('edit.previous')} {...turn(index - 1)} />
        <IconButton icon={ChevronRight} label={t('edit.next')} {...turn(index + 1)} />
        <span className="grow" />
        <Button icon={Play} onClick={() => void presentRecording(index)}>
          {t('edit.present')}
        </Button>
        <Button look="primary" data-id="recording/done" onClick={() => onMove()}>
          {t('done')}
        </Button>
      </footer>
    </Dialog>
  );
}
