import * as v from 'valibot';
import type { Document } from 'yaml';
import { parseDocument, visit } from 'yaml';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import type { Lecture } from '../../../course/lessons/lecture/Lecture.ts';
import { lectureSections } from '../../../course/lessons/lecture/outline.ts';
import { readLecture } from '../../../course/lessons/lecture/readLecture.ts';
import { parseInstants } from '../../../course/lessons/lecture/timed/instants.ts';
import type { LectureEntry } from '../lectures/lectureList.ts';
import { lectureSource } from './lectureSource.ts';
import { readRecording } from './readRecording.ts';
import type { RecordedAction, Recording } from './Recording.ts';

const optionalText = v.optional(v.string());

const ACTION = v.looseObject({
  at: v.string(),
  run: optionalText,
  apply: optionalText,
  namespace: v.optional(v.string(), 'default'),
  files: v.optional(v.record(v.string(), v.string()), {}),
});

const common = {
  id: v.pipe(v.string(), v.regex(/^slide-\d{1,6}$/)),
  text: v.string(),
  notes: v.optional(v.string(), ''),
  prose: optionalText,
};

const translations = v.record(v.string(), v.string());
const timed = { ...common, do: v.optional(v.array(ACTION), []), at: v.string() };

const STEP = v.variant('kind', [
  v.looseObject({
    kind: v.picklist(['tour', 'scene']),
    ...timed,
    text: v.union([v.string(), translations]),
  }),
  v.looseObject({
    kind: v.literal('question'),
    ...timed,
    options: v.array(v.object({ value: v.string(), text: v.optional(v.string(), '') })),
    answer: v.string(),
    after: v.optional(v.string(), ''),
    explanation: optionalText,
  }),
  v.object({ kind: v.literal('title'), ...common, about: v.optional(v.string(), '') }),
  v.object({ kind: v.literal('recap'), ...common, points: v.array(v.string()) }),
  v.object({
    kind: v.literal('figure'),
    ...common,
    figure: v.object({ file: v.string(), alt: v.string() }),
  }),
  v.object({
    kind: v.literal('experiment'),
    ...common,
    experiment: v.string(),
    values: v.optional(v.unknown()),
  }),
]);

const FILE = v.object({ chapters: v.array(v.looseObject({ steps: v.array(STEP) })) });

type Files = Readonly<Record<string, string>>;

const timeOf = (instants: string): number => parseInstants(instants.trim())![0]!.at;

function actionOf(written: v.InferOutput<typeof ACTION>, contents: Files): RecordedAction {
  const { run, apply, namespace, files: ids, ...fields } = written;
  const text = run ?? (apply && contents[apply]);
  const files = Object.fromEntries(Object.entries(ids).map(([name, id]) => [name, contents[id]!]));
  return {
    commands: [],
    at: timeOf(fields.at),
    fields,
    ...(text && { script: { is: run ? 'line' : 'manifest', text, namespace, files } }),
    // The requests behind a line are unknown here, so sharing warns if in doubt.
    writesSecret: /secret/i.test(JSON.stringify(written)),
  };
}

function momentOf(fields: Readonly<Record<string, unknown>>, run: number) {
  const { do: _, at, command, output, yaml, whole, hide, ...picture } = fields;
  const evidence = { fields: { output, yaml, whole, hide }, callouts: [] };
  // Without a history, new slides and retakes get runs of their own.
  return { run, at: timeOf(String(at)), history: '', command, picture, evidence };
}

function slideOf(
  step: v.InferOutput<typeof STEP>,
  run: number,
  { files, language }: Lecture,
): object {
  const { id, text: written, notes, prose, ...rest } = step;
  const whole = typeof written === 'string' ? written : (written[language] ?? '');
  const [, title = '', text = whole] = /^\*\*(\S|\S.*?\S)\*\*(?: (?=\S)|$)([^]*)/.exec(whole) ?? [];
  const texts = { id, title, text, notes, prose };
  switch (rest.kind) {
    case 'title':
      return { ...texts, kind: 'title', title: whole, text: rest.about };
    case 'recap':
      return { ...texts, kind: 'recap', title: whole, text: '', points: rest.points.join('\n') };
    case 'figure':
      return { ...texts, kind: 'figure', image: files[rest.figure.file], alt: rest.figure.alt };
    case 'experiment':
      return { ...texts, ...rest, source: files[rest.experiment] };
    case 'question': {
      const { kind, options, answer, after, explanation, ...fields } = rest;
      return {
        ...texts,
        ...momentOf({ kind: 'tour', ...fields }, run),
        kind,
        options: options.map((option) => option.text),
        answer: options.findIndex(({ value }) => value === answer),
        explanation: after,
        answerProse: explanation,
      };
    }
    default: {
      const moment = momentOf(rest, run);
      const proposed = { title, text, command: moment.command ?? '', translations: written };
      return { ...texts, ...moment, kind: 'moment', ...(written !== whole && { proposed }) };
    }
  }
}

function hasComments(document: Document): boolean {
  const comments: unknown[] = [document.commentBefore, document.comment];
  visit(document, { Node: (_, node) => void comments.push(node.commentBefore, node.comment) });
  return comments.some(Boolean);
}

/**
 * Rebuilds a recording from the file that any release wrote for it. Returns undefined for any other
 * file, and if the recording would lose any of its content.
 */
export function recoverRecording({ lecture, source }: LectureEntry): Recording | undefined {
  const document = parseDocument(source, { logLevel: 'error' });
  const file = v.safeParse(FILE, document.toJS());
  if (!file.success || hasComments(document)) return undefined;
  const { id, title, language, files } = lecture;
  const { chapters } = file.output;
  const runs = chapters.flatMap(({ start, recorded, steps }, i) => {
    const moments = steps.filter((step) => 'at' in step);
    const actions = moments.flatMap((step) => step.do).map((action) => actionOf(action, files));
    return moments.length > 0 ? { id: i + 1, start, recorded, actions } : [];
  });
  const written = new Map(
    chapters.flatMap(({ steps }, i) =>
      steps.map((step) => [step.id, slideOf(step, i + 1, lecture)] as const),
    ),
  );
  const slides = lectureSections(lecture).flatMap(({ title: chapter, steps }) =>
    steps.map((step, i) => ({ ...written.get(step.id), ...(i === 0 && { chapter }) })),
  );
  const added = Math.max(...[...written.keys()].map((name) => Number(name.split('-')[1])));
  const recording = readRecording(JSON.stringify({ id, title, language, added, runs, slides }));
  const isWhole = recording && equalJson(readLecture(lectureSource(recording)), { value: lecture });
  return isWhole ? recording : undefined;
}
