import { create } from 'zustand';

/** The minikube profile in which lessons run, beside the visitor's own clusters. */
export const LESSON_PROFILE = 'lesson-lab';

/** Whether the task strip is shown. All other state of lessons loads with their first use. */
export const useLessonOpen = create<boolean>(() => false);

/** Shows or removes the task strip. */
export function setLessonOpen(open: boolean): void {
  useLessonOpen.setState(open, true);
}

/** Whether the page shows symptoms only, as in troubleshooting lessons, the exam and puzzles. */
export const useCausesHidden = create<boolean>(() => false);

const hiders = new Set<string>();

/** Hides the causes for a lesson or a puzzle. They show again when neither asks for that. */
export function hideCauses(by: 'lesson' | 'puzzle', isHidden: boolean): void {
  if (isHidden) hiders.add(by);
  else hiders.delete(by);
  useCausesHidden.setState(hiders.size > 0, true);
}

interface LessonLook {
  /** The view Traffic is off. It is while causes are hidden, unless the task opens it. */
  readonly hidesTraffic: boolean;
  /** The caption shows the present state in place of the steps, which name the cluster's parts. */
  readonly captionsState: boolean;
}

/** What the open task changes on the page. */
export const useLessonLook = create<LessonLook>(() => ({
  hidesTraffic: false,
  captionsState: false,
}));

/** Gives the page the look of a task. */
export function setLessonLook(look: LessonLook): void {
  useLessonLook.setState(look);
}
