/**
 * The panels of the dock, in the order of their tabs. Each is a folder in a layer of `src/app`, whose
 * `panel.ts` loads its component, and `panel.en.json` and the like hold its name.
 */
export const PANELS = [
  'lessons',
  'terminal',
  'timeline',
  'controlplane',
  'traffic',
  'rules',
  'sequence',
  'access',
] as const;

export type PanelId = (typeof PANELS)[number];
