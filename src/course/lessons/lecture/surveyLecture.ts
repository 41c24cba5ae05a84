import type { Path, Problem } from '../readDocument.ts';
import { normalized, readDocument } from '../readDocument.ts';
import { stringsIn } from '../readLesson.ts';
import type { Lecture } from './Lecture.ts';
import { neverEnds } from './neverEnds.ts';
import { lectureOutline } from './outline.ts';

/** Returns the line of each step in a lecture's outline, and its commands that never end. */
export function surveyLecture(lecture: Lecture, source: string) {
  const doc = readDocument(normalized(source));
  const lineOf = (path: Path): number => ('value' in doc ? doc.value.lineOf(path) : 0);
  const stepLines = lectureOutline(lecture).map(({ chapter, index }) =>
    lineOf(['chapters', chapter, 'steps', index]),
  );
  const isTimed = ([, c, , s, field, i]: Path): boolean => {
    const step = field === 'do' && lecture.chapters[c as number]!.steps[s as number]!;
    return step && 'do' in step && 'at' in step.do[i as number]!;
  };
  const endless = [...stringsIn(lecture.chapters, ['chapters'])]
    .filter(([text, path]) => path.at(-1) === 'run' && neverEnds(text) && !isTimed(path))
    .map(([detail, path]): Problem => ({ line: lineOf(path), code: 'endless', detail }));
  return { stepLines, endless };
}
