import { ChevronUp, CopyPlus } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../../base/kit/Button.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { addSlide, usePendingSlides } from '../addSlide.ts';
import { newestId } from '../operations.ts';
import { useRecording } from '../useRecording.ts';
import { SlideCard } from './SlideCard.tsx';
import { holdStillWhileDragging } from './SlideDrag.ts';
import { insertEntries } from './slideMenus.ts';
import { selectSlide, settleFocus, useStrip } from './stripStore.ts';

/** Selects a slide that the page's own button has added. */
function followNewSlides(): () => void {
  return useRecording.subscribe(({ recording }, { recording: before }) => {
    const isNew = recording && recording.added > (before?.added ?? 0);
    if (isNew && !useStrip.getState().overlay) selectSlide(newestId(recording));
  });
}

/** The thumbnails, followed by the buttons that add a slide at the end. */
export function SlideList() {
  const { t } = useTranslation('strip');
  // The list depends only on the order, so typing into a slide does not render it.
  const ids = useRecording(useShallow((s) => s.recording?.slides.map(({ id }) => id) ?? []));
  const selected = useStrip((s) => ids.find((id) => id === s.selected) ?? ids.at(-1));
  const takesFocus = useStrip((s) => s.wantsFocus && !s.overlay);
  const isBusy = usePendingSlides((count) => count > 0);
  const list = useRef<HTMLOListElement>(null);
  const add = useRef<HTMLButtonElement>(null);
  const index = ids.indexOf(selected ?? '');
  useEffect(() => {
    return followNewSlides();
  }, []);
  useEffect(() => {
    return holdStillWhileDragging(list.current!);
  }, []);
  useEffect(() => {
    const item = list.current!.children[index];
    item?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    // The keys act on the focused slide, so it must be the selected one.
    if (!takesFocus && !list.current!.contains(document.activeElement)) return;
    (item?.querySelector<HTMLElement>('.recorded-open') ?? add.current)?.focus();
    if (takesFocus) settleFocus();
  }, [index, takesFocus]);
  return (
    <div className="recorded-slides">
      <ol
        ref={list}
        aria-label={t('slides')}
        // Most mice have no wheel for scrolling sideways.
        onWheel={(e) => e.deltaX === 0 && e.currentTarget.scrollBy(e.deltaY, 0)}
      >
        {ids.map((id, i) => (
          <SlideCard key={id} index={i} isSelected={id === selected} />
        ))}
      </ol>
      <div className="recorded-add">
        <Button
          ref={add}
          look="plain"
          icon={CopyPlus}
          data-id="recording/add"
          aria-busy={isBusy}
          onClick={() => void addSlide()}
        >
          {t(isBusy ? 'capturing' : 'add')}
        </Button>
        <LazyMenu
          name={t('addOther')}
          dataId="recording/insert"
          className="unstyled"
          entries={() => insertEntries().slice(1)}
        >
          {t('addOther')} <ChevronUp size={12} aria-hidden />
        </LazyMenu>
      </div>
      {ids.length === 0 && <p className="recorded-empty prose">{t('empty')}</p>}
    </div>
  );
}
