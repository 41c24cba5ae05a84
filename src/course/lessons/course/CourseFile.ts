import * as v from 'valibot';
import { id, list, text } from '../fields.ts';

// The schema of a course with chapters, as `docs/writing-courses.md` describes it.

/** The name of one of a course's own files. It cannot lead out of the course's folder. */
export const OWN_FILE = /^[\p{L}\p{N}_][\p{L}\p{M}\p{N}_ .()-]{0,99}\.(?:ya?ml|md)$/u;

const BUILT_IN_ITEM = /^(?:lecture|experiment|lesson)\/[a-z0-9][a-z0-9-]{0,62}$/;

const item = v.pipe(
  v.string(),
  v.check((name) => BUILT_IN_ITEM.test(name) || OWN_FILE.test(name), 'courseItem'),
);
const items = v.optional(list(item));

const chapter = v.pipe(
  v.strictObject({
    /** The built-in chapter that supplies the missing fields, except `part`. */
    use: v.optional(id),
    id: v.optional(id),
    /** Keeps a chapter in the file, but leaves it out of the course. */
    hidden: v.optional(v.boolean()),
    part: v.optional(text),
    title: v.optional(text),
    question: v.optional(text),
    about: v.optional(text),
    needs: v.optional(list(id)),
    misconceptions: v.optional(list(text)),
    understand: items,
    predict: items,
    practice: items,
    fix: items,
    build: items,
    optional: items,
  }),
  v.check((entry) => !!(entry.use ?? entry.id), 'missing id'),
  v.check((entry) => !!(entry.use ?? entry.title), 'missing title'),
);

/** The schema of a course file. */
export const CHAPTER_COURSE = v.strictObject({
  id,
  title: text,
  about: v.optional(text),
  /** The edition of the built-in course that `use` refers to. The files of 1.3 have none. */
  edition: v.optional(v.picklist([1, 2])),
  chapters: list(chapter, 1),
  files: v.optional(v.record(v.pipe(v.string(), v.regex(OWN_FILE, 'fileName')), v.string())),
});

/** A course as it is written. An item is `KIND/ID` if it is built in, or else the name of a file. */
export type CourseFile = v.InferOutput<typeof CHAPTER_COURSE>;

/** A chapter as it is written. */
export type ChapterEntry = CourseFile['chapters'][number];
