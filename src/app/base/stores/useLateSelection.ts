import { startTransition, useEffect, useState } from 'react';
import { useView } from './viewStore.ts';

const readSelection = (): string => useView.getState().selected;

/**
 * Returns the selection for views other than the map. The map paints a click first; these views
 * render after it, and can be interrupted.
 */
export function useLateSelection(): string {
  const [selected, setSelected] = useState(readSelection);
  useEffect(() => {
    const follow = (): void => startTransition(() => setSelected(readSelection()));
    follow();
    return useView.subscribe((now, was) => now.selected !== was.selected && follow());
  }, []);
  return selected;
}
