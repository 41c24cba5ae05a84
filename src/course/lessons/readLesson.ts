import { parseAllDocuments } from 'yaml';
import { TEMPLATES } from '../scenarios/templates.ts';
import type { Course, Lesson } from './Lesson.ts';
import { COURSE, LESSON } from './Lesson.ts';
import { isInFolder } from './lessonFolder.ts';
import type { Located, Path, Problem, Read } from './readDocument.ts';
import {
  FILE_MAX,
  normalized,
  readDocument,
  refusal,
  validate,
  withHints,
} from './readDocument.ts';
import { variablesIn } from './variables.ts';

const FRONT_MATTER = /^((?:[ \t]*\n)*---[ \t]*\n.*?\n)---[ \t]*(?:\n|$)(.*)$/s;

/** Yields every string below a value with its path. */
export function* stringsIn(value: unknown, path: Path): Generator<readonly [string, Path]> {
  if (typeof value === 'string') yield [value, path];
  else if (typeof value === 'object' && value) {
    const entries = Array.isArray(value) ? value.entries() : Object.entries(value);
    for (const [key, inner] of entries) yield* stringsIn(inner, [...path, key]);
  }
}

/** Finds repeated task ids, and references to files and variables that do not exist. */
function referenceProblems(lesson: Lesson, { lineOf }: Located): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (path: Path, code: string, detail: string): void =>
    void problems.push({ line: lineOf(path), code, detail });
  const files = new Set([...Object.keys(lesson.files), ...TEMPLATES.map((t) => t.id)]);
  const defined = new Set<string>();
  const visit = (part: unknown, from: Path): void => {
    for (const [text, path] of stringsIn(part, from)) {
      const isFile = ['apply', 'open'].includes(String(path.at(-1))) && path.at(-2) !== 'labels';
      if (isFile && !files.has(text)) add(path, 'file', text);
      const isKnown = (name: string): boolean =>
        defined.has(name) || (name === 'value' && path.includes('found'));
      for (const name of variablesIn(text)) if (!isKnown(name)) add(path, 'variable', name);
    }
  };
  visit(lesson.start, ['start']);
  lesson.tasks.forEach((task, i) => {
    if (lesson.tasks.findIndex((t) => t.id === task.id) < i)
      add(['tasks', i, 'id'], 'twice', task.id);
    for (const name of Object.keys(task.let)) defined.add(name);
    const { example: _, fullExample: __, files: supplied, writes, ...read } = task;
    for (const name of Object.keys(supplied ?? {})) files.add(name);
    visit(read, ['tasks', i]);
    for (const name of Object.keys(writes ?? {})) files.add(name);
  });
  return problems;
}

/** Finds files outside the lesson's folder, and fields that only a writing lesson can have. */
function folderProblems(
  { project, start, files, tasks }: Lesson,
  { lineOf }: Located,
): readonly Problem[] {
  const problems: Problem[] = [];
  const add = (path: Path, code: string, detail: string): void =>
    void problems.push({ line: lineOf(path), code, detail });
  const expectInFolder = (names: readonly string[], path: Path): void => {
    for (const name of names)
      if (!isInFolder(name, project))
        add([...path, name], 'expected', `${project ?? 'lesson'}/NAME`);
  };
  expectInFolder(
    Object.keys(files).filter((name) => name.includes('/')),
    ['files'],
  );
  if (start.check && !project) add(['start', 'check'], 'missing', 'project');
  for (const [i, task] of tasks.entries()) {
    for (const field of ['files', 'writes'] as const) {
      if (project) expectInFolder(Object.keys(task[field] ?? {}), ['tasks', i, field]);
      else if (task[field]) add(['tasks', i, field], 'missing', 'project');
    }
    if (task.fullExample && !project) add(['tasks', i, 'fullExample'], 'missing', 'project');
    if (task.writes && task.solution.length === 0)
      add(['tasks', i, 'writes'], 'missing', 'solution');
  }
  return problems;
}

/** Finds syntax errors in the manifests of the start. Other files may be broken on purpose. */
function manifestProblems(lesson: Lesson, { lineOf }: Located): readonly Problem[] {
  return Object.entries(lesson.files).flatMap(([name, text]) => {
    if (!lesson.start.steps.some((s) => s.apply === name)) return [];
    const [error] = parseAllDocuments(text, { prettyErrors: false }).flatMap((d) => d.errors);
    if (!error) return [];
    const line = lineOf(['files', name]) + text.slice(0, error.pos[0]).split('\n').length;
    return [{ line, code: 'yaml', detail: error.message }];
  });
}

/** Reads Markdown: the text before the first heading is `about`, that below `## ID` a task's `text`. */
function readMarkdown(front: string, body: string): Read<Located> {
  const doc = readDocument(front);
  if ('problems' in doc) return doc;
  const data: { about?: string; tasks?: unknown } = { ...(doc.value.data as object) };
  const tasks: ({ id?: unknown; text?: string } | null)[] = Array.isArray(data.tasks)
    ? data.tasks
    : [];
  const headed = new Set<unknown>();
  let line = front.split('\n').length + 1;
  for (const section of body.split(/^(?=## )/m)) {
    const [, id, text = ''] = /^(?:## +([^\n]*))?(.*)$/s.exec(section)!;
    if (id !== undefined) {
      const task = tasks.find((t) => t?.id === id.trim());
      if (!task) return refusal('heading', id, line);
      if (headed.has(task)) return refusal('twice', id, line);
      headed.add(task);
      task.text = text;
    } else if (text.trim() !== '') data.about = text;
    line += section.split('\n').length - 1;
  }
  return { value: { ...doc.value, data } };
}

/** Splits a file into its YAML and, if it is Markdown, all that follows. */
export function splitFrontMatter(source: string): readonly [yaml: string, rest: string] {
  const text = normalized(source);
  const yaml = FRONT_MATTER.exec(text)?.[1] ?? text;
  return [yaml, text.slice(yaml.length)];
}

/** Returns whether a text is Markdown with front matter. */
export function isMarkdown(text: string): boolean {
  return FRONT_MATTER.test(text.replaceAll('\r', ''));
}

function lessonOf(doc: Read<Located>): Read<Lesson> {
  if ('problems' in doc) return doc;
  const read = validate(LESSON, doc.value);
  if ('problems' in read) return read;
  const problems = [referenceProblems, folderProblems, manifestProblems].flatMap((f) =>
    f(read.value, doc.value),
  );
  return problems.length > 0 ? { problems } : read;
}

/** Reads a lesson from YAML, or from Markdown with front matter. */
export function readLesson(source: string): Read<Lesson> {
  if (source.length > FILE_MAX) return refusal('tooLarge');
  const text = normalized(source);
  const markdown = FRONT_MATTER.exec(text);
  const doc = markdown ? readMarkdown(markdown[1]!, markdown[2]!) : readDocument(text);
  return withHints(markdown?.[1] ?? text, lessonOf(doc));
}

/** The texts of a folder's files, by name. */
export type Folder = Readonly<Record<string, string>>;

/** Name of the file that lists the lessons of a folder. */
export const COURSE_FILE = 'course.yaml';

/** Reads a `course.yaml`. `lines` has the line of each entry of `lessons`. */
export function readIndex(
  text: string,
): Read<Omit<Course, 'lessons'> & { lessons: string[]; lines: number[] }> {
  const doc = readDocument(text);
  if ('problems' in doc) return withHints<never>(text, doc);
  const read = validate(COURSE, doc.value);
  if ('problems' in read) return withHints<never>(text, read);
  const lines = read.value.lessons.map((_, i) => doc.value.lineOf(['lessons', i]));
  return { value: { ...read.value, lines } };
}

/** A course with the text of each lesson, in the order of `lessons`. */
export type SourcedCourse = Course & { readonly sources: readonly string[] };

/** Reads a folder as a course. Without a `course.yaml` it has the id and title of its first lesson. */
export function readCourse(folder: Folder): Read<SourcedCourse> {
  const index = COURSE_FILE in folder ? readIndex(folder[COURSE_FILE]!) : undefined;
  if (index && 'problems' in index)
    return { problems: index.problems.map((p) => ({ ...p, file: COURSE_FILE })) };
  const names = index?.value.lessons ?? Object.keys(folder).sort();
  const lessons: Lesson[] = [];
  const problems = names.flatMap((file, i): readonly Problem[] => {
    const place = index ? { file: COURSE_FILE, line: index.value.lines[i]! } : { file, line: 1 };
    if (folder[file] === undefined) return [{ ...place, code: 'absent', detail: file }];
    const read = readLesson(folder[file]);
    if ('problems' in read) return read.problems.map((p) => ({ ...p, file }));
    const { id } = read.value;
    if (lessons.some((l) => l.id === id)) return [{ ...place, code: 'twice', detail: id }];
    lessons.push(read.value);
    return [];
  });
  if (problems.length > 0) return { problems };
  const head = index?.value ?? lessons[0];
  if (!head) return refusal('absent', COURSE_FILE);
  const sources = names.map((name) => folder[name]!);
  return { value: { id: head.id, title: head.title, about: index?.value.about, lessons, sources } };
}
