import { useEffect } from 'react';
import { director } from './Director.ts';
import { useView } from './viewStore.ts';

/** Keeps the view's captions back while a panel of the dock fills the page. */
export function useHidesView(isWhole: boolean): void {
  const hidesView = useView((s) => s.dockOpen) && isWhole;
  useEffect(() => (hidesView ? director.captions.claimStory('panel') : undefined), [hidesView]);
}
