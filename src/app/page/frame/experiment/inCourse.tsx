// What an experiment's page needs of courses and progress. It loads after the question has appeared.
import type { ComponentProps } from 'react';
import { NextButton } from '../../curriculum/bar/NextButton.tsx';
import { addProgress, useProgress } from '../../curriculum/progress.ts';

export { BackgroundLink } from '../../curriculum/bar/BackgroundLink.tsx';
export { CourseBar } from '../../curriculum/bar/CourseBar.tsx';
export { recordFirstGuess } from '../../curriculum/progress.ts';

/** Offers the next item once the experiment is done. */
export function NextWhenDone(props: ComponentProps<typeof NextButton>) {
  return useProgress(({ seen }) => seen.includes(props.itemKey)) && <NextButton {...props} />;
}

/** Marks an experiment as done. */
export function recordSeen(itemKey: string): void {
  if (!useProgress.getState().seen.includes(itemKey)) addProgress({ seen: [itemKey] });
}
