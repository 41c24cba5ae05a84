import * as v from 'valibot';

// The simplest parts of the schemas of lessons, lectures and experiments.

const LIST_MAX = 50;

export function list<S extends v.GenericSchema>(item: S, least = 0) {
  const message = `count ${least}–${LIST_MAX}`;
  return v.pipe(v.array(item), v.minLength(least, message), v.maxLength(LIST_MAX, message));
}

export const words = v.pipe(v.string(), v.trim(), v.nonEmpty('empty'));
export const scalar = v.pipe(v.union([v.string(), v.number(), v.boolean()]), v.transform(String));
export const language = v.pipe(v.string(), v.regex(/^[a-z]{2}$/, 'language'));
const translations = v.pipe(v.record(language, words), v.minEntries(1, 'empty'));
export const text = v.lazy((input) => (typeof input === 'object' && input ? translations : words));
export const id = v.pipe(v.string(), v.regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'id'));
/** The step of a lecture that explains a lesson or an experiment. */
export const background = v.pipe(
  v.string(),
  v.regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, 'expected LECTURE/STEP'),
);
