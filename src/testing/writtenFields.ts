import { course } from 'virtual:syllabus';
import { BUILT_IN_COURSES } from '../lessons/builtInCourses.ts';

/** The keys of these maps are the author's own words. */
const FREE_KEYS = /^(?:labels|matchLabels|data|stringData)\.|^selector\.(?!matchLabels)/;

/** Returns the fields in lines of YAML, each with its parent: `httpGet.path`, or `.kind` at the top. */
export function fieldsIn(text: string): readonly string[] {
  let open: { key: string; column: number }[] = [];
  return [...text.matchAll(/^([ -]*)(\w+):/gm)]
    .map(([, lead = '', key = '']) => {
      open = [...open.filter(({ column }) => column < lead.length), { key, column: lead.length }];
      return `${open.at(-2)?.key ?? ''}.${key}`;
    })
    .filter((field) => !FREE_KEYS.test(field));
}

/**
 * Returns the fields that a lecture must quote: those that the writing lessons of its chapter need,
 * unless an example, a supplied file or an earlier task has had them.
 */
export function fieldsToQuote(lecture: string): readonly string[] {
  const lessons = BUILT_IN_COURSES.flatMap((folder) => folder.lessons);
  const known = new Set<string>();
  return course.chapters.flatMap(({ understand, practice, fix, build }) => {
    const items = [practice, fix, build].flat();
    const tasks = lessons
      .filter(({ id }) => items.includes(`lesson/${id}`))
      .flatMap((l) => l.tasks);
    const needed = tasks.flatMap(({ example = '', files = {}, writes = {} }) => {
      for (const field of [example, ...Object.values(files)].flatMap(fieldsIn)) known.add(field);
      const written = Object.values(writes).flatMap(fieldsIn);
      const unknown = written.filter((field) => !known.has(field));
      for (const field of written) known.add(field);
      return unknown;
    });
    return understand?.[0] === `lecture/${lecture}` ? needed : [];
  });
}
