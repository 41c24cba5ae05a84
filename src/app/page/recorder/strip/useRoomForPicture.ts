import { useEffect } from 'react';
import { useMedia } from '../../../base/kit/useMedia.ts';
import { setCrowded } from '../../../base/stores/useEditorFolded.ts';
import { useView } from '../../../base/stores/viewStore.ts';

/** Windows in which the picture keeps half the width between the editor and the inspector, with room to spare. */
const WIDE = '(min-width: 1700px)';

/** Folds the editor while the strip, the dock and the inspector all take room from the picture. */
export function useRoomForPicture(): void {
  const hasPanels = useView((s) => s.dockOpen && s.selected !== '');
  const isCrowded = !useMedia(WIDE) && hasPanels;
  useEffect(() => {
    if (!isCrowded) return undefined;
    const foldOnLeaving = ({ target }: MouseEvent): void => {
      if (!(target as Element).closest('.map-area, .dock, .recorded-strip')) return;
      window.removeEventListener('click', foldOnLeaving, true);
      setCrowded(true);
    };
    // The editor must not vanish while the teacher is using it.
    if (document.activeElement?.closest('.editor'))
      window.addEventListener('click', foldOnLeaving, true);
    else setCrowded(true);
    return () => {
      window.removeEventListener('click', foldOnLeaving, true);
      setCrowded(false);
    };
  }, [isCrowded]);
}
