import type { EditorFile } from '../../../base/stores/editorStore.ts';
import {
  activateFile,
  activateFileNamed,
  discardFile,
  dropVerdicts,
  freeName,
  isExample,
  markAsOpened,
  markConverted,
  removeBinary,
  useEditor,
  writeBinary,
} from '../../../base/stores/editorStore.ts';
import { fileNames, readContent, writeContent } from '../fileContents.ts';
import { folderPrefix, isComposeFile, isKustomization, isManifest } from '../isManifest.ts';
import type { Opened } from './filesNotes.ts';
import { closeFilesNotes, setFilesNotes } from './filesNotes.ts';

/** A file that was added or replaced. */
interface Change {
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string;
  readonly wasAsOpened: boolean;
  readonly converted: EditorFile['converted'];
  readonly backup: string | undefined;
}

// A lesson exchanges the editor's files, so Undo would change the wrong ones.
useEditor.subscribe((now, was) => !now.aside !== !was.aside && closeFilesNotes());

const named = (name: string) => useEditor.getState().files.find((file) => file.name === name);

/**
 * Copies a file that is about to be replaced, if the user may have typed in it. The copy has no tab,
 * but unlike Undo it survives a reload and the next drop. Returns its name.
 */
function backUp(name: string, incoming: readonly string[] = []): string | undefined {
  const file = named(name);
  if (!file || file.isAsOpened || isExample(file) || file.text.trim() === '') return undefined;
  const taken = [...fileNames(), ...incoming].map((other) => ({ name: other }));
  const backup = freeName(taken, `${name}.bak`);
  writeBinary(backup, file.content ?? file.text);
  return backup;
}

/** Writes or removes a file. Its last Apply and its conversion are about another text. */
function replace(name: string, content: string | undefined, converted?: Change['converted']): void {
  const id = named(name)?.id;
  dropVerdicts((other) => other !== id);
  if (content === undefined) {
    if (id !== undefined) discardFile(id);
    return removeBinary(name);
  }
  const written = writeContent(name, content);
  if (written !== undefined) markConverted(written, converted);
}

/** Takes back a drop. What the user has typed since then is kept too. */
function undo(changes: readonly Change[], active: number): void {
  const backups: string[] = [];
  for (const { name, before, after, converted, backup } of changes) {
    const isChanged = readContent(name) !== after;
    if (isChanged && before === undefined) continue;
    const later = isChanged ? backUp(name) : undefined;
    if (later !== undefined) backups.push(later);
    replace(name, before, converted);
    if (backup !== undefined && readContent(backup) === before) replace(backup, undefined);
  }
  markAsOpened(new Set(changes.filter((change) => change.wasAsOpened).map(({ name }) => name)));
  activateFile(active);
  const opened = { count: 0, canApply: false, replaced: [], backups };
  setFilesNotes({ opened: backups.length > 0 ? opened : undefined, refused: undefined });
}

/** Puts the file in front with which the user will probably go on. */
function showMainFile(names: readonly string[]): void {
  const files = names.flatMap((name) => named(name) ?? []);
  const depth = ({ name }: { name: string }): number => folderPrefix(name).split('/').length;
  const kustomization = files
    .filter(({ name }) => isKustomization(name) && !/(?:^|\/)(?:bases?|components)\//.test(name))
    .toSorted((one, other) => depth(one) - depth(other) || (one.name < other.name ? -1 : 1))[0];
  const main = kustomization ?? files.find(isManifest) ?? files.find(isComposeFile) ?? files.at(-1);
  if (main) activateFileNamed(main.name);
}

/**
 * Puts contents into the editor by name, in place of files that have these names. Returns the note
 * with one Undo for all of them, or undefined for a single file that replaced nothing.
 */
export function putFiles(contents: ReadonlyMap<string, string>): Opened | undefined {
  const { active } = useEditor.getState();
  const names = [...contents.keys()];
  const changes: Change[] = [];
  for (const [name, after] of contents) {
    const before = readContent(name);
    if (before === after) continue;
    const { isAsOpened: wasAsOpened = false, converted } = named(name) ?? {};
    changes.push({ name, before, after, wasAsOpened, converted, backup: backUp(name, names) });
    replace(name, after);
  }
  markAsOpened(new Set(names));
  showMainFile(names);
  const replaced = changes.filter(({ before }) => before !== undefined).map(({ name }) => name);
  if (names.length < 2 && replaced.length === 0) return undefined;
  const files = names.flatMap((name) => named(name) ?? []);
  return {
    count: names.length,
    canApply:
      names.length > 1 && files.some((file) => isManifest(file) || isKustomization(file.name)),
    replaced,
    backups: changes.flatMap(({ backup }) => backup ?? []),
    ...(changes.length > 0 && { undo: () => undo(changes, active) }),
  };
}
