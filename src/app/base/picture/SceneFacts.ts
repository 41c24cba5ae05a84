import type { Beat } from '../stores/Scene.ts';
import type { DrawingProps, SceneFields } from './PictureEntry.ts';

/** What a scene's definition reads. */
export interface SceneFacts<Facts> {
  /** Undefined if nothing has happened that the scene shows. */
  readonly found: Facts | undefined;
  readonly beats: readonly Beat[];
  /** The indexes of the beats that are played, and of the one that is shown otherwise. */
  readonly played: readonly number[];
  readonly resting: number;
  /** What the action's commands printed, which may explain why nothing has happened. */
  readonly output: string;
}

/** The input of a scene's drawing in any place. It animates once when `beat`, an index, changes. */
export interface SceneProps<Facts> {
  readonly facts: Facts;
  readonly beat: number;
  /** What a slide has opened in the picture. */
  readonly choices?: SceneFields['choices'];
  /** Set in an experiment or a lesson's result. Elsewhere the drawing has its positioned parent to itself. */
  readonly run?: Pick<DrawingProps<Facts>, 'other' | 'place'> | undefined;
}
