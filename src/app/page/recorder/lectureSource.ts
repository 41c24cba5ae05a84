import { Document, isCollection, isScalar, visit } from 'yaml';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { formatInstants } from '../../../course/lessons/lecture/timed/instants.ts';
import { plainText } from '../../../protocol/markup.ts';
import type {
  MomentSlide,
  RecordedAction,
  RecordedRun,
  RecordedSlide,
  Recording,
} from './Recording.ts';
import { chaptersOf, hasMoment } from './Recording.ts';

interface FileIds {
  /** The ids of a lecture's files, by their text. */
  readonly ids: Map<string, string>;
  /** The built-in experiments of the lecture, which a file with the same id would hide. */
  readonly reserved: readonly string[];
}

/** A value of these fields is written on one line if its JSON is no longer than `INLINE_MAX`. */
const INLINE =
  /^(start|recorded|fault|query|headers|body|command|from|node|output|yaml|lines|columns|beats|show|light|parts)$/;
const INLINE_MAX = 90;

function fileId({ ids, reserved }: FileIds, name: string, text: string): string {
  const words = name.toLowerCase().replace(/\.ya?ml$/, '');
  const base = (words.match(/[a-z\d]+/g) ?? ['file']).join('-').slice(0, 50);
  const taken = new Set([...ids.values(), ...reserved]);
  let id = base;
  for (let n = 2; taken.has(id); n++) id = `${base}-${n}`;
  if (!ids.has(text)) ids.set(text, id);
  return ids.get(text)!;
}

function actionFields({ script, fields }: RecordedAction, ids: FileIds): object {
  if (!script) return fields;
  const { is, text, namespace } = script;
  const files = Object.entries(script.files).map(([name, own]) => [name, fileId(ids, name, own)]);
  const subject = /\bname: *(\S+)/.exec(text)?.[1] ?? '';
  return {
    ...(is === 'line' ? { run: text } : { apply: fileId(ids, subject, text) }),
    ...(namespace !== 'default' && { namespace }),
    ...(files.length > 0 && { files: Object.fromEntries(files) as object }),
    ...fields,
  };
}

/** Returns a slide's text as a lecture has it: the title is its bold beginning. */
export function slideText({ title, text }: Pick<RecordedSlide, 'title' | 'text'>): string {
  return [title.trim() && `**${title.trim()}**`, text.trim()].filter(Boolean).join(' ');
}

/** Returns a field with a text, or none if the text is blank. */
function optional(name: string, text = ''): object {
  return text.trim() ? { [name]: text.trim() } : {};
}

/** Returns the letter of a question's option. */
export const letterOf = (index: number): string => (10 + index).toString(36).toUpperCase();

/** The fewest options that a question can have. */
export const OPTIONS_MIN = 2;

/** Leaves out blank options, except for the answer and those that a question cannot do without. */
function optionFields({ options, answer }: Extract<RecordedSlide, { kind: 'question' }>): object {
  const all = [...options.keys()];
  const blank = all.filter((i) => i !== answer && !options[i]!.trim());
  const omitted = blank.toReversed().slice(0, options.length - OPTIONS_MIN);
  const kept = all.filter((i) => !omitted.includes(i));
  return {
    options: kept.map((from, i) => ({ value: letterOf(i), ...optional('text', options[from]) })),
    answer: letterOf(answer - omitted.filter((i) => i < answer).length),
  };
}

/** Returns the points in the lines of a text, without the bullets of a pasted list. */
export function pointsOf(lines: string): readonly string[] {
  return lines
    .split('\n')
    .map((line) => line.replace(/^\s*(?:[-*•]|\d[.)])\s+(?=\S)/, '').trim())
    .filter(Boolean);
}

function contentFields(slide: RecordedSlide): object {
  const { kind } = slide;
  const text = slideText(slide);
  if (kind === 'moment') {
    const { proposed, picture, command } = slide;
    // A translation of the proposal would not say what the teacher has written.
    const translations = proposed && slideText(proposed) === text && proposed.translations;
    return { ...picture, text: translations || text, ...optional('command', command) };
  }
  if (kind === 'experiment')
    return { kind, experiment: slide.experiment, values: slide.values, text };
  if (kind === 'recap') return { kind, text: slide.title.trim(), points: pointsOf(slide.points) };
  if (kind === 'figure')
    return {
      kind,
      text,
      figure: { file: slide.image, alt: slide.alt.trim() || plainText(text).trim() || text },
    };
  if (kind === 'title')
    return slide.title.trim()
      ? { kind, text: slide.title.trim(), ...optional('about', slide.text) }
      : { kind, text };
  return {
    ...slide.picture,
    kind,
    text,
    ...optionFields(slide),
    ...optional('after', slide.explanation),
    ...optional('explanation', slide.answerProse),
  };
}

/** Returns a slide's step as it is written in a file. A figure's `image` must be the id of its file by now. */
export function stepOf(slide: RecordedSlide, actions: readonly object[] = []) {
  // The picture hides the rules of earlier subjects, and the teacher hides callouts.
  const hide = hasMoment(slide)
    ? [slide.picture['hide'] ?? [], slide.evidence?.fields.hide ?? []].flat()
    : [];
  return {
    id: slide.id,
    ...contentFields(slide),
    ...(hasMoment(slide) && slide.evidence?.fields),
    ...(hide.length > 0 && { hide }),
    ...optional('prose', slide.prose),
    ...optional('notes', slide.notes),
    ...(actions.length > 0 && { do: actions }),
    ...(hasMoment(slide) && { at: formatInstants([{ at: slide.at }]) }),
  };
}

/** Returns the slides in the order of time. One without a moment is written next to a neighbor's. */
function inOrderOfTime(recording: Recording) {
  let moment: MomentSlide | undefined = recording.slides.find(hasMoment);
  const placed = chaptersOf(recording).flatMap(({ slides }) =>
    slides.map((slide, i) => {
      moment = slides.slice(i).find(hasMoment) ?? moment;
      return { slide, run: moment?.run, at: moment?.at ?? 0 };
    }),
  );
  return placed.sort((a, b) => a.at - b.at);
}

/** Gives each moment of a run the actions since the moment before it. */
function stepsOf(slides: readonly RecordedSlide[], run: RecordedRun | undefined, ids: FileIds) {
  let reached = 0;
  return slides.map((slide) => {
    if (slide.kind === 'experiment' && slide.source !== undefined)
      return stepOf({ ...slide, experiment: fileId(ids, slide.experiment, slide.source) });
    if (slide.kind === 'figure')
      return stepOf({ ...slide, image: fileId(ids, 'image', slide.image) });
    if (!run || !hasMoment(slide)) return stepOf(slide);
    const own = run.actions.filter(({ at }) => at > reached && at <= slide.at);
    reached = slide.at;
    return stepOf(
      slide,
      own.map((action) => actionFields(action, ids)),
    );
  });
}

/** Returns a chapter for each run, and `order` unless the audience sees exactly these chapters. */
function chapterFields(recording: Recording, ids: FileIds): object {
  const placed = inOrderOfTime(recording);
  const runs = (recording.runs.length > 0 ? recording.runs : [undefined]).map((run) => {
    const own = placed.filter((one) => one.run === run?.id).map(({ slide }) => slide);
    return { start: run?.start, recorded: run?.recorded, steps: stepsOf(own, run, ids) };
  });
  const order = chaptersOf(recording).map(({ title, slides }) => ({
    title,
    steps: slides.map(({ id }) => id),
  }));
  const isInOrder = equalJson(
    order.map(({ steps }) => steps),
    runs.map(({ steps }) => steps.map(({ id }) => id)),
  );
  if (isInOrder) return { chapters: runs.map((run, i) => ({ title: order[i]!.title, ...run })) };
  return { order, chapters: runs.map((run, i) => ({ title: `Run ${i + 1}`, ...run })) };
}

/** Writes a recording as a lecture file. */
export function lectureSource(recording: Recording): string {
  const { id, title, language, slides } = recording;
  const ids = new Map<string, string>();
  const reserved = slides.flatMap((slide) =>
    slide.kind === 'experiment' && slide.source === undefined ? slide.experiment : [],
  );
  const chapters = chapterFields(recording, { ids, reserved });
  const files = Object.fromEntries([...ids].map(([text, name]) => [name, text]));
  const lecture = { id, title, language, ...chapters, ...(ids.size > 0 && { files }) };
  const document = new Document(lecture, { aliasDuplicateObjects: false });
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || !isCollection(value)) return;
      if (INLINE.test(String(key.value))) value.flow = JSON.stringify(value).length <= INLINE_MAX;
    },
  });
  return document.toString({ lineWidth: 0, singleQuote: true });
}
