import * as v from 'valibot';
import { PARTS } from '../Lesson.ts';
import { between, whole } from './ranges.ts';
import { MOMENT } from './timed/TimedAction.ts';

// The fields that put evidence beside a step's picture, as `docs/writing-lectures.md` describes them.

const { words, list } = PARTS;

/** The most lines that a step can choose. More could not be read from the back of a room. */
export const LINES_MAX = 14;

const reference = {
  of: v.optional(words),
  at: v.optional(MOMENT),
  lines: v.optional(between(whole(1, 99_999), 1, LINES_MAX)),
  slide: v.optional(v.boolean()),
};

/** Returns the schema of an object that can also be written as `true`, or as `false` for none. */
function switchable<Entries extends v.ObjectEntries>(entries: Entries) {
  const expand = (input: unknown) => (input === true ? {} : input === false ? undefined : input);
  return v.optional(v.pipe(v.unknown(), v.transform(expand), v.optional(v.strictObject(entries))));
}

/** The fields of a step that show output or YAML, or hide callouts. */
export const evidence = {
  output: switchable({ ...reference, columns: v.optional(list(words, 1)) }),
  yaml: switchable(reference),
  hide: v.optional(list(words)),
};

/** Those fields after they were read. */
export type EvidenceFields = v.InferOutput<v.ObjectSchema<typeof evidence, undefined>>;
