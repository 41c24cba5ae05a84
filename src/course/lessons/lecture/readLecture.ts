import { TEMPLATES } from '../../scenarios/templates.ts';
import { BUILT_IN_EXPERIMENTS } from '../experiment/builtInExperiments.ts';
import type { Located, Path, Problem, Read } from '../readDocument.ts';
import {
  FILE_MAX,
  isPayload,
  normalized,
  readDocument,
  refusal,
  validate,
  withHints,
} from '../readDocument.ts';
import { stringsIn } from '../readLesson.ts';
import { variablesIn } from '../variables.ts';
import { imageProblem, isBitmap } from './figureImage.ts';
import type { Chapter, Lecture } from './Lecture.ts';
import { LECTURE } from './Lecture.ts';
import { listedSlides } from './outline.ts';
import { LIT_NAMES } from './picture.ts';

/** Returns whether a name is a part or a key, or can be a node or zone of a chapter. Its run tells for sure. */
function mayBeLit(name: string, { start, steps }: Chapter): boolean {
  if (LIT_NAMES.includes(name) || /\/|\$\{\{|-\d+$|^zone-/.test(name)) return true;
  return JSON.stringify([start, steps.map((step) => 'do' in step && step.do)]).includes(name);
}

/** Finds repeated ids, questions without one source, and names of missing files, steps and variables. */
function referenceProblems(lecture: Lecture, { lineOf }: Located): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (path: Path, code: string, detail: string): void =>
    void problems.push({ line: lineOf(path), code, detail });
  const files = new Set([...Object.keys(lecture.files), ...TEMPLATES.map((t) => t.id)]);
  const visit = (part: unknown, from: Path, defined: readonly string[]): void => {
    for (const [text, path] of stringsIn(part, from)) {
      if (isPayload(path)) continue;
      const isFile =
        ['apply', 'file'].includes(String(path.at(-1))) &&
        !['labels', 'values', 'figure'].includes(String(path.at(-2)));
      if ((isFile || path.at(-2) === 'files') && !files.has(text)) add(path, 'file', text);
      for (const name of variablesIn(text))
        if (!defined.includes(name)) add(path, 'chapterVariable', name);
    }
  };
  const experiments = [...Object.keys(lecture.files), ...BUILT_IN_EXPERIMENTS];
  const stepIds = lecture.chapters.flatMap(({ steps }) => steps.map(({ id }) => id));
  const ids = new Set<string>();
  for (const [c, { steps, start }] of lecture.chapters.entries()) {
    const defined: string[] = [];
    visit(start, ['chapters', c, 'start'], []);
    for (const [s, step] of steps.entries()) {
      const path = ['chapters', c, 'steps', s];
      if (ids.has(step.id)) add([...path, 'id'], 'twice', step.id);
      ids.add(step.id);
      if (step.kind === 'question') {
        const { observe, measure, answer } = step;
        const values = step.options.map(({ value }) => value);
        if ([observe, measure, answer].filter((source) => source !== undefined).length !== 1)
          add(path, 'oneOf', 'observe, measure, answer');
        else if (answer !== undefined && !values.includes(answer))
          add([...path, 'answer'], 'expected', values.join(' | '));
      }
      if (step.kind === 'experiment' && !experiments.includes(step.experiment)) {
        add([...path, 'experiment'], 'notInLecture', step.experiment);
        add([...path, 'experiment'], 'builtInExperiments', BUILT_IN_EXPERIMENTS.join(', '));
      }
      if (step.kind === 'recap' && step.recalls && !stepIds.includes(step.recalls))
        add([...path, 'recalls'], 'noStep', step.recalls);
      if (step.kind === 'scene' && step.beat && step.beats)
        add([...path, 'beat'], 'oneOf', 'beat, beats');
      for (const [i, name] of ('light' in step ? step.light : []).entries())
        if (!mayBeLit(name, lecture.chapters[c]!))
          add(
            [...path, 'light', i],
            'expected',
            [...LIT_NAMES, 'worker-1', 'zone-a', 'Pod/default/web'].join(' | '),
          );
      if ('let' in step) defined.push(...Object.keys(step.let));
      // Titles and recaps are shown without a cluster.
      visit(step, path, 'let' in step ? defined : []);
    }
  }
  return problems;
}

function stepsWithPaths({ chapters }: Lecture) {
  return chapters.flatMap(({ steps }, c) =>
    steps.map((step, s) => ({ step, path: ['chapters', c, 'steps', s] })),
  );
}

/** Checks that each figure names a file, and that this file is an image. */
function figureProblems(lecture: Lecture, { lineOf }: Located): readonly Problem[] {
  const named = stepsWithPaths(lecture).flatMap(({ step, path }) =>
    'figure' in step ? [...stringsIn(step.figure?.file, [...path, 'figure', 'file'])] : [],
  );
  return [...new Map(named)].flatMap(([detail, path]) => {
    if (!Object.hasOwn(lecture.files, detail))
      return { line: lineOf(path), code: 'figureFile', detail };
    const code = imageProblem(lecture.files[detail]!);
    return code ? { line: lineOf(['files', detail]), code, detail } : [];
  });
}

/** Checks that a list of prose has an entry for each slide, or each hop, that its step lists. */
function proseProblems(lecture: Lecture, { lineOf }: Located): readonly Problem[] {
  return stepsWithPaths(lecture).flatMap(({ step, path }) => {
    if (!Array.isArray(step.prose)) return [];
    const slides = step.kind === 'scene' || step.kind === 'do' ? listedSlides(step) : 1;
    if ([slides, step.kind === 'do' && step.hops?.length].includes(step.prose.length)) return [];
    const code = slides === 1 ? 'proseSingle' : 'proseCount';
    return { line: lineOf([...path, 'prose']), code, detail: String(slides) };
  });
}

/** Checks that `order` lists each step exactly once. */
function orderProblems({ order, chapters }: Lecture, { lineOf }: Located): readonly Problem[] {
  if (!order) return [];
  const problems: Problem[] = [];
  const known = new Set(chapters.flatMap(({ steps }) => steps.map(({ id }) => id)));
  const listed = new Set<string>();
  for (const [c, { steps }] of order.entries())
    for (const [s, id] of steps.entries()) {
      const code = known.has(id) ? listed.has(id) && 'orderRepeated' : 'orderUnknown';
      if (code) problems.push({ line: lineOf(['order', c, 'steps', s]), code, detail: id });
      listed.add(id);
    }
  for (const [c, { steps }] of chapters.entries())
    for (const [s, { id }] of steps.entries())
      if (!listed.has(id))
        problems.push({
          line: lineOf(['chapters', c, 'steps', s, 'id']),
          code: 'orderMissing',
          detail: id,
        });
  return problems;
}

function lectureOf(text: string): Read<Lecture> {
  const doc = readDocument(text);
  if ('problems' in doc) return doc;
  const read = validate(LECTURE, doc.value);
  if ('problems' in read) return read;
  // A data URL anywhere but in `files` counts as text.
  const bitmaps = text.length > FILE_MAX ? Object.values(read.value.files).filter(isBitmap) : [];
  if (bitmaps.reduce((rest, url) => rest - url.length, text.length) > FILE_MAX)
    return refusal('tooLarge');
  const problems = [referenceProblems, figureProblems, proseProblems, orderProblems].flatMap(
    (find) => find(read.value, doc.value),
  );
  return problems.length > 0 ? { problems } : read;
}

/** Reads a lecture from YAML. */
export function readLecture(source: string): Read<Lecture> {
  const text = normalized(source);
  return withHints(text, lectureOf(text));
}
