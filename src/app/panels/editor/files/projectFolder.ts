import { baseName } from '../../../../engine/shell/paths.ts';
import { folderPrefix } from '../../../../clients/kubectl/manifest/isManifest.ts';
import { isReadInDirectory } from '../../../../engine/kubectl/manifest/isReadInDirectory.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';

/** Returns the folder of the open writing lesson with its slash, or ''. */
export function projectFolder(): string {
  const project = useProject.getState();
  return project && `${project}/`;
}

/** Returns whether `kubectl apply -f` on that folder reads a file. */
export function isInProject(name: string): boolean {
  const folder = projectFolder();
  return folder !== '' && folderPrefix(name) === folder && isReadInDirectory(name);
}

/** Returns the files that Apply sends while one is in front, in kubectl's order. */
export function appliedWith(
  front: EditorFile,
  files: readonly EditorFile[],
): readonly EditorFile[] {
  if (!projectFolder()) return [front];
  return files.filter(({ name }) => isInProject(name)).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns where a new file goes. In a writing lesson, that is a path that Apply reads. */
export function pathForNew(name: string): string {
  const folder = projectFolder();
  if (!folder || /(?:^|\/)[\s.]*$/.test(name)) return name;
  const own = baseName(name).trim();
  return folder + (isReadInDirectory(own) ? own : `${own}.yaml`);
}

/** Returns where a dropped file goes. Other folders stay apart, because a download has several projects. */
export function pathForDropped(path: string): string {
  const from = folderPrefix(path);
  const belongs = from === '' || `/${from}`.endsWith(`/${projectFolder()}`);
  return belongs && isReadInDirectory(path) ? pathForNew(path) : path;
}

/** Returns a file's path, or only its name if it is in the folder of the writing lesson. */
export function shortName(name: string): string {
  return isInProject(name) ? baseName(name) : name;
}

/** Adds the folder and the extension that a typed name lacks in a writing lesson. */
export function pathForTyped(typed: string): string {
  const hasExtension = /\.\w+\s*$/.test(typed);
  if (!['', projectFolder()].includes(folderPrefix(typed))) return typed;
  return hasExtension ? projectFolder() + baseName(typed) : pathForNew(typed);
}
