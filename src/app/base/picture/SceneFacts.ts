import type { Beat } from '../stores/Scene.ts';
import type { DrawingProps } from './PictureEntry.ts';

/** A scene in a run. */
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

/** The input of the drawing of one beat in a run. */
export interface BeatProps<Facts> extends Pick<
  DrawingProps<Facts>,
  'facts' | 'other' | 'box' | 'size'
> {
  readonly beat: number;
}

/** The input of a scene's drawing in any place. It animates once when `beat`, an index, changes. */
export type SceneProps<Facts> = Partial<BeatProps<Facts>> &
  Pick<BeatProps<Facts>, 'facts' | 'beat'>;
