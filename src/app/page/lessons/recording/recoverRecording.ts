import * as v from 'valibot';
import { parse } from 'yaml';
import { equalJson } from '../../../../go/json/jsonValue.ts';
import { readLecture } from '../../../../lessons/lecture/readLecture.ts';
import { parseInstants } from '../../../../lessons/lecture/timed/instants.ts';
import type { LectureEntry } from '../lecture/lectureList.ts';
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

const STEP = v.looseObject({
  id: v.pipe(v.string(), v.regex(/^slide-\d{1,6}$/)),
  kind: v.picklist(['tour', 'scene']),
  text: v.string(),
  command: optionalText,
  notes: v.optional(v.string(), ''),
  do: v.optional(v.array(ACTION), []),
  at: v.string(),
});

const FILE = v.object({
  chapters: v.array(
    v.strictObject({ title: v.string(), start: v.unknown(), steps: v.array(STEP) }),
  ),
});

const timeOf = (instants: string): number => parseInstants(instants.trim())![0]!.at;

function actionOf(
  written: v.InferOutput<typeof ACTION>,
  contents: Readonly<Record<string, string>>,
): RecordedAction {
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

function slideOf(step: v.InferOutput<typeof STEP>) {
  const { id, text: whole, command, notes, do: _, at, ...picture } = step;
  const [, title = '', text = whole] = /^\*\*(.+?)\*\*(?: |$)([^]*)/.exec(whole) ?? [];
  // Without a history, new slides and retakes get runs of their own.
  return { id, title, text, command, notes, picture, at: timeOf(at), history: '' };
}

/**
 * Rebuilds a recording from the file that release 1.1.0 wrote, which was all that it kept of a finished
 * lecture. Returns undefined for any other file, and if the recording would lose any of its content.
 */
export function recoverRecording({ lecture, source }: LectureEntry): Recording | undefined {
  const file = v.safeParse(FILE, parse(source, { logLevel: 'error' }));
  if (!file.success) return undefined;
  const { id, title, language, files } = lecture;
  const chapters = file.output.chapters.map(({ steps, ...chapter }) => ({
    ...chapter,
    actions: steps.flatMap((step) => step.do).map((action) => actionOf(action, files)),
    slides: steps.map(slideOf),
  }));
  const numbers = chapters.flatMap(({ slides }) =>
    slides.map((one) => Number(one.id.split('-')[1])),
  );
  const added = Math.max(...numbers);
  const recording = readRecording(JSON.stringify({ id, title, language, added, chapters }));
  const isWhole = recording && equalJson(readLecture(lectureSource(recording)), { value: lecture });
  return isWhole ? recording : undefined;
}
