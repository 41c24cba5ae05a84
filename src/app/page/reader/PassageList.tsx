import type { ReactNode } from 'react';
import { Fragment } from 'react';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { LessonText } from '../curriculum/LessonText.tsx';
import type { Passage } from './passages.ts';

interface Props {
  readonly lecture: Lecture;
  readonly outline: readonly OutlineEntry[];
  readonly passages: readonly Passage[];
  readonly children: (passage: Passage, index: number) => ReactNode;
}

/** An article's title, and its passages under the titles of their sections. */
export function PassageList({ lecture, outline, passages, children }: Props) {
  const { language, title, order, chapters } = lecture;
  return (
    <>
      {outline[0]!.step.kind !== 'title' && (
        <h1>
          <LessonText text={title} language={language} />
        </h1>
      )}
      {passages.map((passage, at) => {
        const { section } = outline[passage.step]!;
        return (
          <Fragment key={passage.id}>
            {at > 0 && outline[passages[at - 1]!.step]!.section !== section && (
              <p className="reader-section">
                <LessonText text={(order ?? chapters)[section]!.title} language={language} />
              </p>
            )}
            {children(passage, at)}
          </Fragment>
        );
      })}
    </>
  );
}
