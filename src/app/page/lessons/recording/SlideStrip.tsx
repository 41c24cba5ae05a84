import { Ellipsis, CopyPlus, Play, Presentation, Share2, Trash2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { addSlide } from './addSlide.ts';
import { slideText } from './lectureSource.ts';
import { editRecording, presentRecording } from './openRecording.ts';
import { problemText } from './problemText.ts';
import type { RecordedSlide, Recording } from './Recording.ts';
import { hasMoment } from './Recording.ts';
import { deleteSlide, endRecording, renameLecture, undo } from './recordingStore.ts';
import { showNotice, useRecording } from './useRecording.ts';
import { ShareRecording } from './ShareRecording.tsx';
import { SlideDialog } from './SlideDialog.tsx';
import { setStripOpen } from './stripOpen.ts';
import '../../../base/kit/fields.css';
import '../../../base/kit/noteBar.css';
import './slideStrip.css';

function Title({ recording }: { recording: Recording }) {
  const { t } = useTranslation('recording');
  const [typed, setTyped] = useState<string>();
  return (
    <input
      aria-label={t('title')}
      title={t('title')}
      data-id="recording/title"
      value={typed ?? recording.title}
      onChange={({ target: { value } }) => {
        setTyped(value);
        if (value.trim()) renameLecture(value);
      }}
      onBlur={() => setTyped(undefined)}
    />
  );
}

function Tools({ recording }: { recording: Recording }) {
  const { t } = useTranslation('recording');
  const [isSharing, setSharing] = useState(false);
  const startAnother = (): void => {
    endRecording();
    showNotice({ text: t('ended') });
  };
  const entries = () => [
    { id: 'print', label: t('print'), act: () => void presentRecording('handout') },
    { id: 'editor', label: t('editor'), act: () => void editRecording() },
    { id: 'another', label: t('another'), apart: true, act: startAnother },
  ];
  return (
    <div className="recorded-tools flex-row">
      <Button icon={Play} data-id="recording/present" onClick={() => void presentRecording(0)}>
        {t('present')}
      </Button>
      <Button icon={Share2} data-id="recording/share" onClick={() => setSharing(true)}>
        {t('share')}
      </Button>
      <LazyMenu name={t('more')} dataId="recording/more" className="btn bare" entries={entries}>
        <Ellipsis size={16} aria-hidden />
      </LazyMenu>
      {isSharing && <ShareRecording recording={recording} onClose={() => setSharing(false)} />}
    </div>
  );
}

interface CardProps {
  readonly slide: RecordedSlide;
  readonly number: number;
  readonly beginsChapter: boolean;
  readonly onEdit: () => void;
}

function SlideCard({ slide, number, beginsChapter, onEdit }: CardProps) {
  const { t } = useTranslation('recording');
  const text = plainText(slideText(slide));
  const remove = (button: HTMLElement): void => {
    button.parentElement?.nextElementSibling?.querySelector('button')?.focus();
    const problem = deleteSlide(slide.id);
    if (problem) showNotice({ text: problemText(problem), tone: 'error' });
    else showNotice({ text: t('deleted', { number }) });
  };
  return (
    <li data-id="recording/slide" data-begins-chapter={beginsChapter || undefined}>
      <Button
        look="plain"
        className="recorded-card"
        label={t('edit', { number, text })}
        onClick={onEdit}
        onKeyDown={(e) => e.key === 'Delete' && remove(e.currentTarget)}
      >
        {hasMoment(slide) && slide.thumbnail ? (
          <img src={slide.thumbnail} alt="" />
        ) : (
          <Presentation aria-hidden />
        )}
        <span>
          <b>{number}</b> {text}
        </span>
      </Button>
      <Button
        size="small"
        className="recorded-delete"
        icon={Trash2}
        label={t('delete', { number })}
        onClick={(e) => remove(e.currentTarget)}
      />
    </li>
  );
}

/** The slides of the lecture that is being recorded, below the page. */
export function SlideStrip() {
  const { t } = useTranslation('recording');
  const { recording, notice, undoable } = useRecording();
  const [edited, setEdited] = useState<number>();
  const list = useRef<HTMLOListElement>(null);
  const slides = recording?.slides ?? [];
  const added = recording?.added;
  useEffect(() => {
    if (added) list.current!.scrollLeft = list.current!.scrollWidth;
  }, [added]);
  return (
    <section className="recorded-strip below-frame" aria-label={t('strip')} data-id="recording">
      {notice?.tone && (
        <p className="recorded-alert flex-spread" role="alert" data-tone={notice.tone}>
          {notice.text}
          <CloseButton size="small" onClick={() => showNotice(undefined)} />
        </p>
      )}
      <header>
        {recording ? <Title recording={recording} /> : <b>{t('strip')}</b>}
        <p className="flex-row fine-print">
          <output>{notice && !notice.tone ? notice.text : slides.length > 0 && t('hint')}</output>
          {undoable.length > 0 && (
            <Button look="link" data-id="recording/undo" onClick={undo}>
              {t('undo')}
            </Button>
          )}
        </p>
        {recording && slides.length > 0 && <Tools recording={recording} />}
      </header>
      <ol ref={list}>
        {slides.map((slide, i) => (
          <SlideCard
            key={slide.id}
            slide={slide}
            number={i + 1}
            beginsChapter={i > 0 && slide.chapter !== undefined}
            onEdit={() => setEdited(i)}
          />
        ))}
        <li>
          <Button
            look="plain"
            className="recorded-add"
            icon={CopyPlus}
            data-id="recording/add"
            onClick={() => void addSlide()}
          >
            {t('add')}
          </Button>
        </li>
        {slides.length === 0 && <li className="recorded-empty prose">{t('empty')}</li>}
      </ol>
      <CloseButton label={t('hide')} onClick={() => setStripOpen(false)} />
      {recording && edited !== undefined && slides[edited] && (
        <SlideDialog recording={recording} index={edited} onMove={setEdited} />
      )}
    </section>
  );
}
