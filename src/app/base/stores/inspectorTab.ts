import { create } from 'zustand';
import { useView } from './viewStore.ts';

/** The inspector's tabs, in their order. Not every object has all of them. */
export const INSPECTOR_TABS = ['summary', 'why', 'events', 'logs', 'yaml', 'history'] as const;

export type InspectorTab = (typeof INSPECTOR_TABS)[number];

/** The tab that the user has chosen for the selected object. */
export const useInspectorTab = create<InspectorTab>(() => 'summary');

/** Opens a tab of the inspector. */
export function setInspectorTab(tab: InspectorTab): void {
  useInspectorTab.setState(tab, true);
}

// A link names its tab before its object exists, so only leaving an object resets the tab.
useView.subscribe(({ selected }, was) => {
  if (was.selected !== '' && selected !== was.selected) setInspectorTab('summary');
});
