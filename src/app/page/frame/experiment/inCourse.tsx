import type { ComponentProps } from 'react';
import { BackgroundLink } from '../../curriculum/bar/BackgroundLink.tsx';
import { CourseBar } from '../../curriculum/bar/CourseBar.tsx';
import { NextButton } from '../../curriculum/bar/NextButton.tsx';
import { addProgress, recordFirstGuess, useProgress } from '../../curriculum/progress.ts';

/** Offers the next item once the experiment is done. */
function NextWhenDone(props: ComponentProps<typeof NextButton>) {
  return useProgress(({ seen }) => seen.includes(props.itemKey)) && <NextButton {...props} />;
}

/** Marks an experiment as done. */
function recordSeen(itemKey: string): void {
  if (!useProgress.getState().seen.includes(itemKey)) addProgress({ seen: [itemKey] });
}

/** What an experiment's page needs of courses and progress. It loads after the question has appeared. */
export const inCourse = { BackgroundLink, CourseBar, NextWhenDone, recordFirstGuess, recordSeen };
