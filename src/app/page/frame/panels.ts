import type { ComponentType } from 'react';
import { computedKey, translate } from '../../base/kit/translate.ts';
import { STANDALONE } from '../../base/stores/panelPlaces.ts';
import type { PanelId } from '../../base/stores/panels.ts';

type Load = () => Promise<ComponentType>;

const LOADS = import.meta.glob<Load>('../../*/*/panel.ts', { eager: true, import: 'load' });
const NAMES = import.meta.glob<string>('../../*/*/panel.*.json', { eager: true, import: 'name' });

/** The course page has the ID that released URLs give it. */
const folderOf = (id: PanelId): string => (id === 'lessons' ? 'course' : id);

function fileOf<T>(files: Readonly<Record<string, T>>, end: string): T {
  return Object.entries(files).find(([path]) => path.endsWith(`/${end}`))![1];
}

/** Loads the component of a panel with its texts. */
export function loadPanel(id: PanelId): ReturnType<Load> {
  return fileOf(LOADS, `${folderOf(id)}/panel.ts`)();
}

/** Name of a panel, as its tab and its region have it. */
export function panelName(id: PanelId, language: string): string {
  if (!STANDALONE.includes(id))
    return translate(computedKey(`frame:panel.${id}`), { lng: language });
  return fileOf(NAMES, `${folderOf(id)}/panel.${language}.json`);
}
