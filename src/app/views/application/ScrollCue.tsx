import { ChevronsDown } from 'lucide-react';
import { use, useCallback, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { PicturePlace } from '../../base/draw/Place.ts';
import './scrollCue.css';

/** Less hidden content than this is only a margin, px. */
const HIDDEN_MIN = 8;

/** Says that a picture continues below the edge of the element that scrolls it. Render it as that element's last child. */
export function ScrollCue({ scroller }: { readonly scroller: HTMLElement | null }) {
  const { t } = useTranslation('application');
  const { hasControls } = use(PicturePlace);
  const subscribe = useCallback(
    (onScroll: () => void) => {
      scroller?.addEventListener('scroll', onScroll);
      return () => scroller?.removeEventListener('scroll', onScroll);
    },
    [scroller],
  );
  // React also reads this after each render, when the picture may have another height.
  const hasMore = useSyncExternalStore(
    subscribe,
    () =>
      scroller !== null &&
      scroller.scrollHeight - scroller.clientHeight - scroller.scrollTop > HIDDEN_MIN,
  );
  return (
    hasMore &&
    hasControls && (
      <div className="scroll-cue" aria-hidden>
        <span className="flex-row">
          <ChevronsDown size={16} /> {t('scrollForMore')}
        </span>
      </div>
    )
  );
}
