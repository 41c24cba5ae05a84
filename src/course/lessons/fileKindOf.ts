import { isExperiment } from './experiment/isExperiment.ts';
import { isLecture } from './lecture/isLecture.ts';

/** Returns what a teacher's file is meant to be, even if it has mistakes. */
export function fileKindOf(text: string): 'lesson' | 'lecture' | 'experiment' {
  if (isExperiment(text)) return 'experiment';
  return isLecture(text) ? 'lecture' : 'lesson';
}
