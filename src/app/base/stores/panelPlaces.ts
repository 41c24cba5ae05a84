import { NARROW } from '../kit/useMedia.ts';
import { can } from './permissions.ts';
import type { PanelId } from './panels.ts';
import { PANELS } from './panels.ts';
import { openRules, showTraffic } from './trafficTab.ts';
import { askForStrip } from './usersStore.ts';
import { openTab, setDockOpen, setJob, showView, useView } from './viewStore.ts';
import { showApplicationTab } from './applicationStore.ts';

/** Opens each panel that is part of a view. */
const PLACES: Readonly<Partial<Record<PanelId, () => void>>> = {
  traffic: () => {
    showView('cluster');
    askForStrip(true);
  },
  access: () => {
    showView('application');
    showApplicationTab('access');
  },
  rules: () => {
    openRules();
    showTraffic('path');
  },
};

/**
 * The panels with a component of their own. Each is a folder in a layer of `src/app`, whose `panel.ts`
 * loads the component, and `panel.en.json` and the like hold its name. The others are named in `frame.json`.
 */
export const STANDALONE: readonly PanelId[] = PANELS.filter(
  (id) => id !== 'traffic' && id !== 'rules',
);

/** Opens a panel by its name: in the dock, or at its place. A block shows each panel by itself. */
export function openPanel(id: PanelId): void {
  const open = (can('switchViews') || id === 'traffic') && PLACES[id];
  if (!open) return openTab(id);
  setDockOpen(false);
  open();
}

/** Begins the job Type. Blocks, lessons and narrow windows have no jobs. */
export function beginTyping(): void {
  if (can('switchJobs') && !window.matchMedia(NARROW).matches) setJob('type');
}

/** Begins the job Compare, also in a narrow window. Returns false where the page has no room for it. */
export function beginComparing(): boolean {
  if (!can('switchViews') || useView.getState().presenting) return false;
  setJob('compare');
  return true;
}

/** Returns whether the job is Compare. */
export function isComparing(): boolean {
  return useView.getState().job === 'compare';
}

/** Ends the job Compare. */
export function stopComparing(): void {
  if (isComparing()) setJob('build');
}
