import type { Text } from '../../../course/lessons/Lesson.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import type { PictureFacts } from '../../base/picture/PictureEntry.ts';
import type { Beat } from '../../base/stores/Scene.ts';
import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';
import type { Evidence } from './evidence/Evidence.ts';

/** What one press of the clicker shows. */
export interface Slide extends ViewFacts {
  readonly vars: Variables;
  /** The sentence. Without it, the hop or the scene's beat has one. */
  readonly text?: Text | undefined;
  /** The slides of a scene share its facts, and each has the index of a beat. */
  readonly scene?: {
    readonly facts: PictureFacts;
    readonly beats: readonly Beat[];
    readonly beat: number;
  };
  /** The step's commands with what they printed. */
  readonly output?: string;
  /** The picture draws that output. An article's text is shown before the pictures' traits have loaded. */
  readonly drawsCommands?: boolean | undefined;
  /** The output and the YAML beside the picture. */
  readonly evidence?: readonly Evidence[];
  /** The cluster's answer to a question. */
  readonly answer?: string;
  /** The step with the names of this run, if it mentions generated names that have changed. */
  readonly step?: LectureStep;
  /** A command that succeeded when another version recorded it, with the error that it has now. */
  readonly difference?: string;
  /** Why the step, or one before it in its chapter, could not be run. */
  readonly error?: string;
}
