import { currentScreen } from '../../base/screen/currentScreen.ts';
import { revisit } from '../../base/screen/navigate.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { viewFields } from '../../base/screen/screenFields.ts';
import { openTab, useView } from '../../base/stores/viewStore.ts';

/** Returns the view and the dock of the user's cluster, also while the course page covers them. */
export function readOwnScreen(): Partial<Screen> {
  const { dockOpen, tab, job } = useView.getState();
  const { details: _, section: __, chapter: ___, ...fields } = viewFields(currentScreen());
  return { ...fields, panel: dockOpen ? tab : '', enlarged: job === 'type' };
}

/** Brings them back. An open course page stays in front. */
export function showOwnScreen(screen: Partial<Screen>): void {
  const isCovered = useView.getState().inPlace === 'lessons';
  revisit(screen);
  if (isCovered) openTab('lessons');
}
