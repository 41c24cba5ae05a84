/** The scenes, by the names that lecture files use. Each has a folder in `app/views/scenes`. */
export const SCENE_NAMES = [
  'election',
  'lease',
  'even',
  'schedule',
  'lookup',
  'request',
  'network',
  'write',
  'gates',
  'reconcile',
  'probe',
  'rollout',
] as const;

export type SceneName = (typeof SCENE_NAMES)[number];

/** The values of `embed=` that show a scene's examples. `probe` is the name of another figure. */
export const EMBEDDED_SCENES = {
  write: 'write',
  gates: 'gates',
  reconcile: 'reconcile',
  liveness: 'probe',
} as const satisfies Record<string, SceneName>;
