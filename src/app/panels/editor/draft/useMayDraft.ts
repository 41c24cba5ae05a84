import { handedIn } from '../../../base/session/handedIn.ts';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import { useCausesHidden, useLessonOpen } from '../../../base/stores/lessonStore.ts';
import { can } from '../../../base/stores/realStore.ts';

/** Returns whether this is the user's own simulated cluster. Elsewhere, a draft would give away what is meant to happen. */
export function useMayDraft(): boolean {
  const isStaged = [useLessonOpen(), useCausesHidden(), useLectureMode() !== 'off'].includes(true);
  return !isStaged && !handedIn().isBlock && can('change');
}
