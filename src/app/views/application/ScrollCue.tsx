import { ChevronsDown } from 'lucide-react';
import { use, useCallback, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { PicturePlace } from '../../base/draw/Place.ts';
import './scrollCue.css';

/** Less hidden content than this is only a margin, px. */
const HIDDEN_MIN = 8;

/** Says that a picture continues below the edge of its scrolling `room`. Render it as the room's last child. */
export function ScrollCue({ room }: { readonly room: HTMLElement | null }) {
  const { t } = useTranslation('application');
  const { hasControls } = use(PicturePlace);
  const subscribe = useCallback(
    (onScroll: () => void) => {
      room?.addEventListener('scroll', onScroll);
      return () => room?.removeEventListener('scroll', onScroll);
    },
    [room],
  );
  // React also reads this after each render, when the picture may have another height.
  const hasMore = useSyncExternalStore(
    subscribe,
    () => room !== null && room.scrollHeight - room.clientHeight - room.scrollTop > HIDDEN_MIN,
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
