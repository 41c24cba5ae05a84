import { useEffect } from 'react';
import { useMedia } from '../../../../base/kit/useMedia.ts';
import { setCrowded } from '../../../../base/stores/useEditorFolded.ts';
import { useView } from '../../../../base/stores/viewStore.ts';

/** Windows in which the picture keeps half the width between the editor and the inspector, with room to spare. */
const WIDE = '(min-width: 1700px)';

/** Folds the editor while the strip, the dock and the inspector all take room from the picture. */
export function useRoomForPicture(): void {
  const hasPanels = useView((s) => s.dockOpen && s.selected !== '');
  const isCrowded = !useMedia(WIDE) && hasPanels;
  useEffect(() => {
    // The editor must not vanish while the teacher is using it.
    if (!isCrowded || document.activeElement?.closest('.editor')) return undefined;
    setCrowded(true);
    return () => setCrowded(false);
  }, [isCrowded]);
}
