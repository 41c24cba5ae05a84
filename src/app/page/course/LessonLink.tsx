import type { MouseEvent, ReactNode } from 'react';
import type { Entry } from '../curriculum/catalogue.ts';
import { addressWith, parametersOf } from '../curriculum/catalogue.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import { openLesson } from '../lessons/player.ts';
import { withoutScreen } from '../../base/link/screenUrl.ts';

/** A link that opens a lesson in this page. Its default content is the lesson's title. */
export function LessonLink({ entry, children }: { entry: Entry; children?: ReactNode }) {
  const { id, title, language } = entry.lesson;
  const open = (e: MouseEvent): void => {
    if (e.ctrlKey || e.metaKey || e.shiftKey) return;
    e.preventDefault();
    void openLesson(entry);
  };
  return (
    <a
      href={withoutScreen(addressWith({ lesson: id, ...parametersOf(entry) })).href}
      data-id={`lesson/${id}`}
      onClick={open}
    >
      {children ?? <LessonText text={title} language={language} />}
    </a>
  );
}
