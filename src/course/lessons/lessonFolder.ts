import { HELM_REPOSITORIES_FILE } from '../../clients/terminal/helmRepositoriesFile.ts';
import type { ShellFiles } from '../../clients/terminal/HomeFiles.ts';

/** Returns whether a file lies in the only folder that a lesson shares with the terminal: its project's, or `~/lesson`. */
export function isInFolder(name: string, project?: string): boolean {
  // The learner names the files of a project, in any language.
  return project ? name.startsWith(`${project}/`) : /^lesson(?:\/\w[\w.-]*)+$/.test(name);
}

/** The learner's next command needs the repository that a solution has added. */
function isShared(name: string, project: string | undefined): boolean {
  return isInFolder(name, project) || name === HELM_REPOSITORIES_FILE;
}

/** Returns the files that a lesson's commands can read, by name. */
export function sharedFiles(home: ShellFiles, project?: string): ReadonlyMap<string, string> {
  const names = home.names().filter((name) => isShared(name, project));
  return new Map(
    names.sort().flatMap((name) => {
      const text = home.read(name);
      return typeof text === 'string' ? [[name, text]] : [];
    }),
  );
}

/** Makes `wanted` the only files that a lesson shares with the terminal. */
export function setSharedFiles(
  files: ShellFiles,
  wanted: ReadonlyMap<string, string>,
  project?: string,
): void {
  for (const name of sharedFiles(files, project).keys())
    if (!wanted.has(name)) files.remove?.(name);
  for (const [name, text] of wanted) files.write(name, text);
}

/** Returns the terminal's files as a lesson's commands see them. Changes of a check stay in its shell. */
export function lessonFolder(
  home: ShellFiles,
  user: 'step' | 'check',
  project?: string,
): ShellFiles {
  const mayChange = (name: string): boolean => user === 'step' && isShared(name, project);
  return {
    names: () => home.names().filter((name) => isShared(name, project)),
    read: (name) => (isShared(name, project) ? home.read(name) : undefined),
    stores: mayChange,
    write: (name, text) => mayChange(name) && home.write(name, text),
    ...(user === 'step' && { remove: (name) => mayChange(name) && home.remove?.(name) }),
  };
}
