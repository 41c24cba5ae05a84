import { isReload } from '../../panels/keep/tab.ts';
import { storage } from '../../base/kit/storage.ts';
import { firstLook, lookParameters } from '../../base/link/firstLook.ts';
import { activateFileNamed } from '../../base/stores/editorStore.ts';
import type { TrafficTab } from '../../base/stores/trafficTab.ts';
import { setLeg, setTrafficTab, useTrafficTab } from '../../base/stores/trafficTab.ts';
import {
  setDetails,
  setDockOpen,
  setLinkedShow,
  showView,
  useView,
} from '../../base/stores/viewStore.ts';
import { DOCK_FOLDED, firstSizes } from './panelSizes.ts';
import { rememberedSizes } from './rememberedSizes.ts';
import { NARROW } from '../../base/kit/useMedia.ts';

const KEY = 'kubarium.details';

function remember(details: boolean): void {
  storage.write(KEY, details ? '1' : '0');
}

/** The first release had no switch. Its visitors have stored panel sizes, and keep that layout. */
function rememberedDetails(): boolean {
  const stored = storage.read(KEY);
  if (stored !== null) return stored === '1';
  const details = Object.keys(rememberedSizes.read()).length > 0;
  remember(details);
  return details;
}

/** Adds `details`, `view` and `show` to the address when a reload or a copy would look different without. */
export function keepLookInAddress(): void {
  const url = new URL(window.location.href);
  const now = useView.getState();
  const { details = now.details, view, show } = firstLook(url);
  const wanted = lookParameters(now);
  if (details === now.details && view === now.view && show === (wanted['show'] ?? '')) return;
  url.searchParams.delete('show');
  for (const [name, value] of Object.entries(wanted)) url.searchParams.set(name, value);
  window.history.replaceState(null, '', url);
}

function keepTabInAddress(tab: TrafficTab): void {
  const url = new URL(window.location.href);
  if (tab === 'path') url.searchParams.delete('tab');
  else url.searchParams.set('tab', tab);
  window.history.replaceState(null, '', url);
}

/** Sets Details, the view, the dock and the first file from the address or the last visit. Called once. */
export function startLook(isBlock: boolean): void {
  const { details, view, show, tab, leg, scripted } = firstLook(window.location);
  const remembered = !isBlock && rememberedDetails();
  setDetails(details ?? remembered);
  setLinkedShow(show);
  setLeg(leg);
  showView(view);
  const hasDock = !isBlock && !window.matchMedia(NARROW).matches;
  setDockOpen(hasDock && firstSizes().dock > DOCK_FOLDED);
  if (scripted && !isReload()) activateFileNamed('ubuntu.yaml');
  useView.subscribe((now, was) => {
    if (now.details !== was.details && !isBlock) remember(now.details);
    const looks = ['details', 'view', 'show'] as const;
    if (looks.some((name) => now[name] !== was[name])) keepLookInAddress();
  });
  if (isBlock) return;
  if (tab) setTrafficTab(tab);
  useTrafficTab.subscribe((now, was) => {
    if (now.tab !== was.tab) keepTabInAddress(now.tab);
  });
}
