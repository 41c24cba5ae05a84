/** The names of the panels, in the order of their tabs. Addresses, lessons and blocks use them. */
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
