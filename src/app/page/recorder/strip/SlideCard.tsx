import { Ellipsis, Plus } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { memo, useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { keyIn } from '../../../base/kit/keys.ts';
import { slideText } from '../lectureSource.ts';
import { SlidePreview } from '../preview/SlidePreview.tsx';
import { currentRecording } from '../recordingStore.ts';
import { useRecording } from '../useRecording.ts';
import { copy, duplicate, moveTo, paste, remove } from './slideActions.ts';
import { SlideDrag } from './SlideDrag.ts';
import { moveTargets } from './slideMenus.ts';
import { focusSlide, openOverlay, useStrip } from './stripStore.ts';

interface Props {
  readonly index: number;
  readonly isSelected: boolean;
}

function cornerOf(element: Element) {
  const { right, top } = element.getBoundingClientRect();
  return { x: right, y: top };
}

function pressKey(event: KeyboardEvent, id: string, index: number): void {
  const key = keyIn('slides', event);
  if (!key || key === 'undo' || key === 'redo') return;
  event.preventDefault();
  const targets = moveTargets(index);
  const goTo = (to: number): void => focusSlide(currentRecording().slides[to]!.id);
  switch (key) {
    case 'previous':
      return goTo(targets.moveLeft);
    case 'next':
      return goTo(targets.moveRight);
    case 'first':
      return goTo(targets.moveFirst);
    case 'last':
      return goTo(targets.moveLast);
    case 'duplicate':
      return duplicate(id);
    case 'copy':
      return copy(id);
    case 'paste':
      return paste(id);
    case 'delete':
      return remove(id);
    case 'menu':
      return openOverlay({ is: 'slideMenu', at: cornerOf(event.currentTarget) }, id);
    default:
      return moveTo(id, targets[key]);
  }
}

/** Returns whether an item is in or near the visible part of its list, and the item's ref. */
function useInSight() {
  const [isInSight, setInSight] = useState(false);
  const observe = useCallback((item: HTMLLIElement) => {
    const observer = new IntersectionObserver((seen) => setInSight(seen.at(-1)!.isIntersecting), {
      root: item.parentElement,
      rootMargin: '0px 300px',
    });
    observer.observe(item);
    return () => observer.disconnect();
  }, []);
  return [isInSight, observe] as const;
}

/** One slide in the strip. It reads its own slide, so editing another one does not render it. */
export const SlideCard = memo(function SlideCard({ index, isSelected }: Props) {
  const { t } = useTranslation('strip');
  const slide = useRecording((state) => state.recording?.slides[index]);
  const [isInSight, observe] = useInSight();
  // A dragged card stays in sight while its place scrolls away.
  const [wasPressed, setPressed] = useState(false);
  // Each key in the dialog repaints the page, including cards that are scrolled far out of sight.
  const isUnseen = useStrip(({ overlay }) => overlay?.is === 'dialog' && !isInSight && !isSelected);
  if (!slide) return null;
  const { id, chapter } = slide;
  const number = index + 1;
  const text = plainText(slideText(slide));
  const tabIndex = isSelected ? 0 : -1;
  return (
    <li
      ref={observe}
      data-id="recording/slide"
      data-slide={id}
      style={isUnseen ? { visibility: 'hidden' } : undefined}
      aria-current={isSelected || undefined}
    >
      <Button
        look="plain"
        className="recorded-gap"
        icon={Plus}
        label={t('insertBefore', { number })}
        aria-haspopup="menu"
        tabIndex={tabIndex}
        onClick={(e) => openOverlay({ is: 'insertMenu', at: cornerOf(e.currentTarget), index }, id)}
      />
      {index > 0 && chapter !== undefined && (
        <Button
          look="plain"
          className="recorded-chapter"
          label={t('renameChapter', { title: chapter })}
          tabIndex={tabIndex}
          onClick={() => openOverlay({ is: 'dialog', field: 'chapter' }, id)}
        >
          <span className="cut">{plainText(chapter)}</span>
        </Button>
      )}
      <div className="recorded-card">
        {(isInSight || wasPressed) && <SlidePreview slide={slide} />}
        <Button
          look="plain"
          className="recorded-open"
          label={t('edit', { number, text })}
          tabIndex={tabIndex}
          onClick={() => openOverlay({ is: 'dialog' }, id)}
          onKeyDown={(e) => pressKey(e, id, index)}
          onPointerDown={({ button, ctrlKey, isPrimary, currentTarget, nativeEvent }) => {
            if (button !== 0 || ctrlKey || !isPrimary) return;
            setPressed(true);
            new SlideDrag(currentTarget.closest('li')!, nativeEvent, (to) =>
              moveTo(id, to),
            ).follow();
          }}
          onContextMenu={(e) => {
            e.preventDefault();
            openOverlay({ is: 'slideMenu', at: { x: e.clientX, y: e.clientY } }, id);
          }}
        >
          <span className="cut">
            <b>{number}</b> {text}
          </span>
        </Button>
        <Button
          size="small"
          className="recorded-more"
          icon={Ellipsis}
          label={t('menuOf', { number })}
          aria-haspopup="menu"
          tabIndex={tabIndex}
          onClick={(e) => openOverlay({ is: 'slideMenu', at: cornerOf(e.currentTarget) }, id)}
        />
      </div>
    </li>
  );
});
