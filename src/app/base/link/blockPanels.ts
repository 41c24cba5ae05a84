import { EMBEDDED_SCENES } from '../../../protocol/sceneNames.ts';
import { PANELS } from '../stores/panels.ts';
import type { Address } from './address.ts';
import { queryParameters } from './address.ts';
import { classifyUrl } from './destinations.ts';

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

/** The figures that are built-in experiments, with the ids of these. */
export const EXPERIMENT_FIGURES = { probe: 'readiness', rollout: 'rollout', room: 'room' } as const;

export type ExperimentFigure = keyof typeof EXPERIMENT_FIGURES;
type EmbeddedScene = keyof typeof EMBEDDED_SCENES;
export type SceneFigureName = 'election' | EmbeddedScene;
type FigureName = ExperimentFigure | SceneFigureName;

/** Small figures. Each is a whole block, with a cluster and controls of its own. */
export const FIGURES = [
  ...Object.keys(EXPERIMENT_FIGURES),
  'election',
  ...Object.keys(EMBEDDED_SCENES),
] as readonly FigureName[];

/** Returns whether a figure is an experiment. */
export function isExperimentFigure(name: FigureName | undefined): name is ExperimentFigure {
  return name !== undefined && name in EXPERIMENT_FIGURES;
}

/** Returns whether a figure shows the examples of a scene. */
export function isEmbeddedScene(name: FigureName): name is EmbeddedScene {
  return name in EMBEDDED_SCENES;
}

/** A panel of a block. A lesson is a strip above the panels, and `traffic` the one below the map. */
export type BlockPanel = Exclude<(typeof BLOCK_PANELS)[number], 'lesson' | 'traffic'>;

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

/** Returns whether a URL is that of an embedded experiment. */
export function embedsExperiment(address: Address): boolean {
  const embed = queryParameters(address.search).get('embed');
  if (!embed) return embed === '' && classifyUrl(address).kind === 'experiment';
  return isExperimentFigure(figureOf(embed)) || embedNames(embed).includes('experiment');
}

/** Returns the panels for a value of `embed=`, with those that they need. Unknown names are omitted. */
export function blockPanels(embed: string): readonly BlockPanel[] {
  const panels = embedNames(embed)
    .flatMap((name) => BLOCK_PANELS.filter((known) => known === name))
    .flatMap((name): BlockPanel[] => {
      if (name === 'lesson') return ['map', 'terminal', 'editor'];
      return [name === 'traffic' ? 'map' : name];
    });
  if (panels.every((name) => ['editor', 'inspector'].includes(name))) panels.unshift('map');
  return [...new Set(panels)];
}
