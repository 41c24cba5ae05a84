import type { ItemKind } from '../course/Syllabus.ts';
import { readExperiment } from '../experiment/readExperiment.ts';
import { readLecture } from '../lecture/readLecture.ts';
import type { Text } from '../Lesson.ts';
import { readLesson } from '../readLesson.ts';

/** The wording of a question. A progress file names an option by its `value`. */
export interface Question {
  readonly lead?: Text | undefined;
  readonly text: Text;
  readonly options: readonly { readonly value: string; readonly text?: Text | undefined }[];
}

/** Returns the questions of an item, by what their keys add to the item's key. */
export function readQuestions(kind: ItemKind, source: string): ReadonlyMap<string, Question> {
  if (kind === 'lesson') {
    const read = readLesson(source);
    const tasks = 'value' in read ? read.value.tasks : [];
    return new Map(tasks.flatMap(({ id, question }) => (question ? [[`.${id}`, question]] : [])));
  }
  if (kind === 'lecture') {
    const read = readLecture(source);
    const steps = 'value' in read ? read.value.chapters.flatMap((chapter) => chapter.steps) : [];
    return new Map(
      steps.flatMap((step) => (step.kind === 'question' ? [[`.${step.id}`, step]] : [])),
    );
  }
  const read = readExperiment(source);
  const predict = 'value' in read && read.value.predict;
  if (!predict) return new Map();
  const options = predict.options.map(({ id, text }) => ({ value: id, text }));
  return new Map([['', { ...predict, options }]]);
}
