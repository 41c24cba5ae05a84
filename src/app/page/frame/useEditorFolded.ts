import { useEffect, useState } from 'react';
import { editorShown } from '../../base/stores/editorStore.ts';
import { useView } from '../../base/stores/viewStore.ts';

/** Returns whether the editor is folded: from opening Traffic until the editor is asked for. */
export function useEditorFolded(): boolean {
  const [folded, setFolded] = useState(() => useView.getState().view === 'traffic');
  useEffect(() => {
    const stops = [
      editorShown.subscribe(() => setFolded(false)),
      useView.subscribe(({ view }, was) => view !== was.view && setFolded(view === 'traffic')),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
  return folded;
}
