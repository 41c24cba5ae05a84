import * as v from 'valibot';
import { id, text } from '../fields.ts';
import type { LectureFigure } from '../lecture/Lecture.ts';
import type { Text } from '../Lesson.ts';
import { readingMinutes } from './readingMinutes.ts';
import type { CourseItem, ItemKind } from './Syllabus.ts';

// Listing a course needs only a few fields of each item, so it does not load their full schemas.

const EXPERIMENT_MINUTES = 3;

const step = v.object({
  kind: v.string(),
  text,
  prose: v.optional(v.union([v.array(text), text])),
  explanation: v.optional(text),
  figure: v.optional(v.object({ file: text, alt: text })),
});

/** The fields that describe a lecture, an experiment or a lesson in a course. */
export const ITEM_HEAD = v.object({
  id,
  title: v.optional(text),
  question: v.optional(text),
  about: v.optional(text),
  minutes: v.optional(v.number()),
  domains: v.optional(v.array(v.string()), []),
  background: v.optional(v.string()),
  tasks: v.optional(v.array(v.object({ id })), []),
  chapters: v.optional(v.array(v.object({ steps: v.array(step) })), []),
  files: v.optional(v.record(v.string(), v.string()), {}),
});

/** What `ITEM_HEAD` reads. */
export type ItemHead = v.InferOutput<typeof ITEM_HEAD>;

/** The figure of a lecture's title step, with the images that it names. */
export interface Cover {
  readonly figure: LectureFigure;
  readonly files: Readonly<Record<string, string>>;
}

function passagesIn({ chapters }: ItemHead): readonly Text[] {
  return chapters
    .flatMap(({ steps }) => steps)
    .flatMap((one) => [one.prose ?? one.text, one.explanation ?? []].flat());
}

/** Returns an item as a course lists it. A course's own item has that course's key in its keys. */
export function describeItem(kind: ItemKind, head: ItemHead, courseKey?: string): CourseItem {
  const { minutes, domains, background } = head;
  const name = courseKey === undefined ? head.id : `${courseKey}/${head.id}`;
  const title = head.title ?? head.question ?? head.id;
  const item = {
    key: `${kind}/${name}`,
    kind,
    id: head.id,
    title,
    ...(background && { background }),
  };
  if (kind === 'lecture') return { ...item, minutes: readingMinutes(passagesIn(head)) };
  if (kind === 'experiment') return { ...item, minutes: EXPERIMENT_MINUTES };
  const tasks = head.tasks.map((task) => `${name}.${task.id}`);
  const about = courseKey === undefined ? undefined : head.about;
  return {
    ...item,
    ...(about && { about }),
    ...(minutes !== undefined && { minutes }),
    tasks,
    domains,
  };
}

/** Returns a lecture's cover, if it has one. */
export function coverIn({ chapters, files }: ItemHead): Cover | undefined {
  const figure = chapters
    .flatMap(({ steps }) => steps)
    .find(({ kind }) => kind === 'title')?.figure;
  if (!figure) return undefined;
  const names = typeof figure.file === 'string' ? [figure.file] : Object.values(figure.file);
  const images = Object.entries(files).filter(([name]) => names.includes(name));
  return { figure, files: Object.fromEntries(images) };
}
