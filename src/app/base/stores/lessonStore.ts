import { create } from 'zustand';

/** The minikube profile in which lessons run, beside the visitor's own clusters. */
export const LESSON_PROFILE = 'lesson-lab';

/** Whether the task strip is shown. All other state of lessons loads with their first use. */
export const useLessonOpen = create<boolean>(() => false);

/** Whether the page shows symptoms only, as in troubleshooting lessons, the exam and puzzles. */
export const useCausesHidden = create<boolean>(() => false);

const hiders = new Set<string>();

/** Hides the causes for a lesson or a puzzle. They show again when neither asks for that. */
export function hideCauses(by: 'lesson' | 'puzzle', isHidden: boolean): void {
  if (isHidden) hiders.add(by);
  else hiders.delete(by);
  useCausesHidden.setState(hiders.size > 0, true);
}

/** Whether the view Traffic is off. It is while causes are hidden, unless the task opens it. */
export const useTrafficHidden = create<boolean>(() => false);

/** Whether the caption shows the present state in place of the steps, which name the cluster's parts. */
export const useStateCaptions = create<boolean>(() => false);

/** Shows or removes the task strip. */
export function setLessonOpen(open: boolean): void {
  useLessonOpen.setState(open, true);
}

/** Turns the view Traffic off or on. */
export function hideTraffic(isHidden: boolean): void {
  useTrafficHidden.setState(isHidden, true);
}

/** Lets the caption show the present state, or the steps again. */
export function setStateCaptions(showsState: boolean): void {
  useStateCaptions.setState(showsState, true);
}
