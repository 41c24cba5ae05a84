import type { Beat } from '../../../base/stores/Scene.ts';
import type { HopParams } from '../../../base/story/Hop.ts';

/** The words of a beat. Its name has the key `step`, and its caption the key `step.says`. */
export interface SketchBeat<Step extends string = string> {
  readonly step: Step;
  readonly says: string;
  readonly params: HopParams;
  readonly at?: Beat['at'];
}
