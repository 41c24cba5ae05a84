import type { Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { drawing, scenic } from '../../../course/lessons/lecture/picture.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import type { Path, Problem } from '../../../course/lessons/readDocument.ts';
import { normalized, readDocument } from '../../../course/lessons/readDocument.ts';
import { splitFrontMatter } from '../../../course/lessons/readLesson.ts';
import { oneSpelling } from '../../base/picture/oneSpelling.ts';
import { pictureName, traitsOf } from '../pictures/pictureTable.ts';

type File = Lesson | Lecture | Experiment;
type Written = Readonly<Record<string, unknown>>;

const FIELDS = new Set([...Object.keys({ ...drawing, ...scenic }), 'hide']);

/** Returns the paths of a file's pictures, each with the fields that something else reads there. */
function picturesIn(file: File): readonly { path: Path; shared: readonly string[] }[] {
  if ('tasks' in file)
    return file.tasks.flatMap(({ result }, index) =>
      result ? { path: ['tasks', index, 'result'], shared: [] } : [],
    );
  // An experiment measures its picture's subject.
  if ('picture' in file)
    return [{ path: ['picture'], shared: ['subject' in file.picture ? 'subject' : 'select'] }];
  // A live demo opens a step's file, and an article lists its remarks.
  return file.chapters.flatMap(({ steps }, chapter) =>
    steps.flatMap((step, index) =>
      'do' in step
        ? { path: ['chapters', chapter, 'steps', index], shared: ['file', 'remarks'] }
        : [],
    ),
  );
}

/** Returns the written fields that neither name a picture nor are among its parameters. */
function unusedIn(written: Written): readonly string[] {
  const name = pictureName(written);
  const parameters: readonly string[] = traitsOf(written).parameters;
  const { view, subject } = oneSpelling(written);
  const isUsed = (field: string): boolean => {
    if (field === 'view') return written[field] === view;
    if (parameters.includes(field) || name === `${field}:${String(written[field])}`) return true;
    const isSubject = oneSpelling({ ...written, [field]: undefined })['subject'] !== subject;
    return isSubject && parameters.includes('subject');
  };
  return Object.keys(written)
    .filter((field) => FIELDS.has(field))
    .flatMap((field) =>
      field === 'choices'
        ? Object.keys(written[field]!).map((choice) => `choices.${choice}`)
        : field,
    )
    .filter((field) => !isUsed(field));
}

/** Returns a warning for each field of a valid file that its picture does not read. */
export function unusedFields(file: File, source: string): readonly Problem[] {
  const doc = readDocument('tasks' in file ? splitFrontMatter(source)[0] : normalized(source));
  if ('problems' in doc) return [];
  const { data, lineOf } = doc.value;
  return picturesIn(file).flatMap(({ path, shared }) => {
    // The file that was read has the defaults of all fields.
    const written = path.reduce<Written>(
      (parent, key) => parent[key as string] as Written,
      data as Written,
    );
    return unusedIn(written)
      .filter((field) => !shared.includes(field))
      .map((field) => ({
        line: lineOf([...path, ...field.split('.')]),
        code: 'ignored',
        detail: `${field} (${pictureName(written).replace(':', ': ')})`,
      }));
  });
}
