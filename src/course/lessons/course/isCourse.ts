const LECTURE_KEY = /(?:^[ \t-]*|[{,] *)(?:steps?|start|kind):/m;
const COURSE_KEY = /\b(?:use|id|understand|predict|practice|fix|optional):/;

const FIELDS_MAX = 100;

/** Returns whether a file is meant as a course, even if it has mistakes. A lecture has `chapters` too. */
export function isCourse(text: string): boolean {
  const fields = text.replace(/^\uFEFF/, '').split(/^(?=\w+:)/m, FIELDS_MAX);
  const has = (key: string): boolean => fields.some((field) => field.startsWith(key));
  if (has('tasks:')) return false;
  const chapters = fields.find((field) => /^chapters?:/.test(field));
  if (chapters === undefined) return has('lessons:');
  return COURSE_KEY.test(chapters) && !LECTURE_KEY.test(chapters);
}
