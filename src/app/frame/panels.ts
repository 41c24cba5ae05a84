import type { ComponentType } from 'react';
import type { PanelId } from '../stores/panels.ts';

type Load = () => Promise<ComponentType>;

const LOADS = import.meta.glob<Load>('../*/panel.ts', { eager: true, import: 'load' });
const NAMES = import.meta.glob<string>('../*/panel.*.json', { eager: true, import: 'name' });

/** Loads the component of a panel with its texts. */
export function loadPanel(id: PanelId): ReturnType<Load> {
  return LOADS[`../${id}/panel.ts`]!();
}

/** Name of a panel, as its tab and its region have it. */
export function panelName(id: PanelId, language: string): string {
  return NAMES[`../${id}/panel.${language}.json`]!;
}
