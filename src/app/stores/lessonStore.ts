import { create } from 'zustand';

/** The minikube profile in which lessons run, beside the visitor's own clusters. */
export const LESSON_PROFILE = 'lesson-lab';

/** Whether the task strip is shown. All other state of lessons loads with their first use. */
export const useLessonOpen = create<boolean>(() => false);
