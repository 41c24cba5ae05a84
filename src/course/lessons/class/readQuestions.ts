import type { ItemKind } from '../course/Syllabus.ts';
import type { Experiment } from '../experiment/Experiment.ts';
import { readExperiment } from '../experiment/readExperiment.ts';
import { readNamedExperiment } from '../experiment/readNamedExperiment.ts';
import { allChoices } from '../experiment/choices.ts';
import { variantOf } from '../experiment/variantOf.ts';
import type { Lecture, LectureStep } from '../lecture/Lecture.ts';
import { readLecture } from '../lecture/readLecture.ts';
import type { Text } from '../Lesson.ts';
import type { Read } from '../readDocument.ts';
import { readLesson } from '../readLesson.ts';

/** The wording of a question. A progress file names an option by its `value`. */
export interface Question {
  readonly lead?: Text | undefined;
  readonly text: Text;
  readonly options: readonly { readonly value: string; readonly text?: Text | undefined }[];
  /** The values of the variables in a prediction's texts. */
  readonly vars?: Readonly<Record<string, string>>;
}

function predictionOf(read: Read<Experiment>): Question | undefined {
  if ('problems' in read || !read.value.predict) return undefined;
  const { predict } = read.value;
  const { vars } = variantOf(read.value, allChoices(read.value, predict.values));
  return {
    ...predict,
    vars,
    options: predict.options.map(({ id, text }) => ({ value: id, text })),
  };
}

/** Returns the question of a lecture's step. That of a vote is in its experiment's file. */
export async function questionOf(
  step: LectureStep,
  files: Lecture['files'],
): Promise<Question | undefined> {
  if (step.kind === 'experiment' && step.predict)
    return predictionOf(await readNamedExperiment(step.experiment, files));
  return step.kind === 'question' ? step : undefined;
}

/** Returns the questions of an item, by what their keys add to the item's key. */
export async function readQuestions(
  kind: ItemKind,
  source: string,
): Promise<ReadonlyMap<string, Question>> {
  if (kind === 'lesson') {
    const read = readLesson(source);
    const tasks = 'value' in read ? read.value.tasks : [];
    return new Map(tasks.flatMap(({ id, question }) => (question ? [[`.${id}`, question]] : [])));
  }
  if (kind === 'lecture') {
    const read = readLecture(source);
    if ('problems' in read) return new Map();
    const steps = read.value.chapters.flatMap((chapter) => chapter.steps);
    const asked = await Promise.all(steps.map((step) => questionOf(step, read.value.files)));
    return new Map(steps.flatMap(({ id }, i) => (asked[i] ? [[`.${id}`, asked[i]]] : [])));
  }
  const prediction = predictionOf(readExperiment(source));
  return new Map(prediction && [['', prediction]]);
}
