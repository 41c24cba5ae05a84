import type { Lecture, LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import type { Size } from '../../base/kit/geometry.ts';
import type { Moment } from './lectureCluster.ts';
import type { Shown } from './Walk.ts';

/** A lecture with its outline. */
export interface Deck {
  readonly lecture: Lecture;
  readonly outline: readonly OutlineEntry[];
  /** The size at which its slides are laid out, if it is not `SLIDE`. */
  readonly size?: Size;
}

/** All that is needed to draw a slide. */
export interface DrawnSlide extends Deck {
  readonly shown: Shown<Moment>;
  /** The picture takes the room of the output and the YAML. */
  readonly hidesCards?: boolean;
}

/** A slide is laid out at this size, and then scaled. */
export const SLIDE = { width: 1280, height: 720 };

/** Returns whether a step's picture needs the cluster of its moment. */
export function needsCluster(step: LectureStep): boolean {
  return 'view' in step;
}

/** Returns whether a step was recorded. Its line breaks were typed on purpose, unlike those that wrap a file. */
export function isRecorded(step: LectureStep): boolean {
  return 'at' in step && step.at !== undefined;
}
