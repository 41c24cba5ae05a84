import type { ReactNode } from 'react';
import { CourseBar } from '../../curriculum/bar/CourseBar.tsx';
import { lessonKey } from '../lessonKey.ts';
import { usePlayer } from '../playerStore.ts';

/** The open lesson's chapter for the top bar, or `fallback` if it is in no course. */
export function LessonBar({ fallback }: { fallback: ReactNode }) {
  const itemKey = usePlayer(({ entry, exam }) => (entry && !exam ? lessonKey(entry) : ''));
  return <CourseBar itemKey={itemKey} fallback={fallback} />;
}
