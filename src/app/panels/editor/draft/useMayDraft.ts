import { useSyncExternalStore } from 'react';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useLectureMode } from '../../../base/stores/lectureMode.ts';
import {
  useCausesHidden,
  useLessonOpen,
  useInExam,
  usePredicting,
  useProject,
} from '../../../base/stores/lessonStore.ts';
import { can } from '../../../base/stores/realStore.ts';

/** Returns whether this is the user's own simulated cluster or a writing lesson. Elsewhere, a draft would give away what is meant to happen. */
export function mayDraft(): boolean {
  const isOwn = useProject.getState()
    ? !usePredicting.getState() && !useInExam.getState()
    : !useLessonOpen.getState() && !handedIn().isBlock;
  const isStaged = useCausesHidden.getState() || useLectureMode.getState() !== 'off';
  return isOwn && !isStaged && can('change');
}

/** Calls back whenever that may have changed. Returns a function that unsubscribes. */
export function onMayDraft(listener: () => void): () => void {
  const stores = [
    useLessonOpen,
    useProject,
    usePredicting,
    useInExam,
    useCausesHidden,
    useLectureMode,
  ];
  const stops = stores.map((store) => store.subscribe(listener));
  return () => stops.forEach((stop) => stop());
}

/** Returns the same to a component. */
export function useMayDraft(): boolean {
  return useSyncExternalStore(onMayDraft, mayDraft);
}
