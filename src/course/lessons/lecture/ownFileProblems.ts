import { readExperiment } from '../experiment/readExperiment.ts';
import type { Problem } from '../readDocument.ts';
import { normalized, readDocument } from '../readDocument.ts';
import { isTruncated } from './figureImage.ts';
import type { Lecture } from './Lecture.ts';

/**
 * Returns the errors in the experiments and images among a lecture's files, at their lines in the lecture.
 * `readLecture` leaves them out, so that a link to a lecture does not wait for this code, and a
 * saved lecture still opens.
 */
export function ownFileProblems({ chapters, files }: Lecture, source: string): readonly Problem[] {
  const names = chapters
    .flatMap(({ steps }) => steps)
    .flatMap((step) => (step.kind === 'experiment' ? [step.experiment] : []))
    .filter((name) => Object.hasOwn(files, name));
  const truncated = Object.keys(files).filter((name) => isTruncated(files[name]!));
  if (names.length + truncated.length === 0) return [];
  const doc = readDocument(normalized(source));
  if ('problems' in doc) return [];
  const lineOf = (name: string): number => doc.value.lineOf(['files', name]);
  return [
    ...truncated.map((detail) => ({ line: lineOf(detail), code: 'imageTruncated', detail })),
    ...[...new Set(names)].flatMap((name) => {
      const read = readExperiment(files[name]!);
      if ('value' in read) return [];
      return read.problems.map((problem) => ({ ...problem, line: lineOf(name) + problem.line }));
    }),
  ];
}
