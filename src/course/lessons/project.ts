import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';
import type { Lesson, Task } from './Lesson.ts';
import { isInFolder, sharedFiles } from './lessonFolder.ts';

/** The texts in the folder of a writing lesson, by paths such as `shop/web.yaml`. */
export type ProjectFiles = Readonly<Record<string, string>>;

function inFolder(files: Iterable<readonly [string, string]>, project?: string): ProjectFiles {
  return Object.fromEntries([...files].filter(([name]) => isInFolder(name, project)));
}

/** Returns a project's folder as it is now, in the order of its tabs. */
export function projectFiles(home: ShellFiles, project: string): ProjectFiles {
  const names = home.names();
  const files = [...sharedFiles(home, project)].sort(
    ([a], [b]) => names.indexOf(a) - names.indexOf(b),
  );
  return inFolder(files, project);
}

/** Makes `wanted` the only files of a project, without touching those that are already right. */
export function setProjectFiles(home: ShellFiles, project: string, wanted: ProjectFiles): void {
  const now = projectFiles(home, project);
  for (const [name, text] of Object.entries(wanted)) if (now[name] !== text) home.write(name, text);
  for (const name of Object.keys(now)) if (!(name in wanted)) home.remove?.(name);
}

/** Returns the folder as the solutions leave it before a task. The number of tasks gives the lesson's result. */
export function referenceFiles({ files, tasks, project }: Lesson, index: number): ProjectFiles {
  return tasks
    .slice(0, index)
    .reduce(
      (before, task) => ({ ...withSupplied(before, task), ...task.writes }),
      inFolder(Object.entries(files), project),
    );
}

/** The learner may have a supplied file from an earlier attempt, with a few lines changed. */
function isEditOf(own: string, supplied: string): boolean {
  const [kept, lines] = [new Set(own.split('\n')), supplied.split('\n')];
  return own !== '' && lines.filter((line) => kept.has(line)).length > 0.75 * lines.length;
}

/** Adds the files that a task supplies. If the learner has used a name, the new file gets a number. */
export function withSupplied(files: ProjectFiles, task: Task): ProjectFiles {
  const all = { ...files };
  for (const [name, text] of Object.entries(task.files ?? {})) {
    if (text === '' ? name in all : Object.values(all).includes(text)) continue;
    if (isEditOf(all[name] ?? '', text)) continue;
    let free = name;
    for (let n = 2; all[free]; n++) free = name.replace(/(\.\w+)?$/, `-${n}$1`);
    all[free] = text;
  }
  return all;
}

/** Returns whether two folders have the same files. */
export function isSameFolder(a: ProjectFiles, b: ProjectFiles): boolean {
  return Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);
}

/** Returns whether the folders before the tasks so far were those of the solutions. */
export function followsReference(lesson: Lesson, stages: readonly ProjectFiles[]): boolean {
  return stages.every((files, index) => isSameFolder(files, referenceFiles(lesson, index)));
}

/** Returns whether a folder has any text. */
export function hasText(files: ProjectFiles): boolean {
  return Object.values(files).some((text) => text.trim() !== '');
}
