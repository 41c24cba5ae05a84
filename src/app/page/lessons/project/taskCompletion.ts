import { isYamlName } from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { Lesson, Task } from '../../../../course/lessons/Lesson.ts';

const found = (text: string, pattern: RegExp): readonly string[] => [
  ...new Set([...text.matchAll(pattern)].map((match) => match[1]!)),
];

/** Returns the images that a task asks for: those of its solution whose tag is in its text. */
export function imagesAskedFor({ text, writes = {}, solution }: Task): readonly string[] {
  const solved = [...Object.values(writes), ...solution.map(({ run = '' }) => run)].join('\n');
  const said = found(JSON.stringify(text), /`([^`]+)`/g);
  return found(solved, /image[:=] ?["']?([\w./-]+:[\w.-]+)/g).filter((image) =>
    said.some((code) => code.includes(image) || image.endsWith(`:${code}`)),
  );
}

/** Returns the kinds of the objects that some lessons have the learner write. */
export function kindsWrittenIn(lessons: readonly Lesson[]): readonly string[] {
  const texts = lessons.flatMap(({ tasks }) => tasks).flatMap((t) => Object.values(t.writes ?? {}));
  return found(texts.join('\n'), /^kind: (\w+)/gm);
}

/** Returns whether a task has the learner write a manifest. A script takes effect without Apply. */
export function waitsForApply({ writes = {} }: Task): boolean {
  return Object.keys(writes).some(isYamlName);
}
