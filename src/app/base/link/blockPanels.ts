import { EMBEDDED_SCENES } from '../../../protocol/sceneNames.ts';
import { PANELS } from '../stores/panels.ts';

/** What `embed=` can name. */
export const BLOCK_PANELS = [
  'map',
  'application',
  'editor',
  'inspector',
  'why',
  'path',
  'race',
  ...PANELS,
  'lesson',
] as const;

/** Figures that have a component of their own. */
const OWN_FIGURES = ['probe', 'rollout', 'room', 'election'] as const;

export type OwnFigure = (typeof OWN_FIGURES)[number];
export type EmbeddedScene = keyof typeof EMBEDDED_SCENES;
export type FigureName = OwnFigure | EmbeddedScene;

/** Small figures with one control. Each is a whole block, with a cluster and steps of its own. */
export const FIGURES = [...OWN_FIGURES, ...Object.keys(EMBEDDED_SCENES)] as readonly FigureName[];

/** Returns whether a figure shows the examples of a scene. */
export function isEmbeddedScene(name: FigureName): name is EmbeddedScene {
  return name in EMBEDDED_SCENES;
}

/** A panel of a block. A lesson is a strip above the panels. */
export type BlockPanel = Exclude<(typeof BLOCK_PANELS)[number], 'lesson'>;

/** Splits the value of `embed=`. `canvas` is the first release's name of the map. */
export function embedNames(embed: string): readonly string[] {
  return embed
    .split(/[,\s]+/)
    .filter(Boolean)
    .map((name) => (name === 'canvas' ? 'map' : name));
}

/** Returns the figure that a value of `embed=` names, if any. */
export function figureOf(embed: string): FigureName | undefined {
  return FIGURES.find((name) => embedNames(embed).includes(name));
}

/** Returns the panels for a value of `embed=`, with those that they need. Unknown names are omitted. */
export function blockPanels(embed: string): readonly BlockPanel[] {
  const panels = embedNames(embed)
    .flatMap((name) => BLOCK_PANELS.filter((known) => known === name))
    .flatMap((name): BlockPanel[] => (name === 'lesson' ? ['map', 'terminal', 'editor'] : [name]));
  if (panels.every((name) => ['editor', 'inspector'].includes(name))) panels.unshift('map');
  return [...new Set(panels)];
}
