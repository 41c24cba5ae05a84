import i18next from 'i18next';
import { create } from 'zustand';
import { translate } from '../../../base/kit/translate.ts';
import type { Conversion, Remark } from '../../../../clients/compose/Conversion.ts';
import { convertCompose } from '../../../../clients/compose/convertCompose.ts';
import { normalizeFileName } from '../../../../engine/shell/fileNames.ts';
import { baseName } from '../../../../engine/shell/paths.ts';
import { josa } from '../../../../protocol/josa.ts';
import { plainText } from '../../../../protocol/markup.ts';
import { withSources } from '../../../base/session/fileReads.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import {
  activateFile,
  activeFile,
  lightLines,
  markConverted,
  removeBinary,
  revealLine,
  showEditor,
  useEditor,
  writeFile,
} from '../../../base/stores/editorStore.ts';
import { notePasted } from '../../../base/stores/pastedFiles.ts';
import { beginComparing, stopComparing } from '../../../base/stores/panelPlaces.ts';
import { setSources, sourcesOf } from '../../../base/stores/terminalFiles.ts';
import { showView } from '../../../base/stores/viewStore.ts';
import { applyActive } from '../apply/applying.ts';
import { readContent, unusedName } from '../opening/fileContents.ts';
import { keepCopy } from '../files/deletedFiles.ts';
import { folderPrefix } from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { Earlier } from './earlierEdits.ts';
import { earlierEdits } from './earlierEdits.ts';
import { withVariables } from './withVariables.ts';

/** The name of the converted file. */
const MANIFESTS = 'manifests.yaml';

interface Converted {
  readonly file: EditorFile;
  readonly result: Conversion | { readonly mistake: Remark };
  readonly earlier?: Earlier | undefined;
  /** The files that it has read, such as `.env`. */
  readonly sources: readonly string[];
}

/** The last conversion. */
export const useConverted = create<Converted | undefined>(() => undefined);

// A lesson, a link or a dropped file can put another file in front.
useEditor.subscribe((now) => activeFile(now) !== useConverted.getState()?.file && stopComparing());

/** Returns the name of the file that gets the manifests. A file with edits that they lack is never replaced. */
export function targetName({ earlier }: Pick<Converted, 'earlier'>): string {
  const { files } = useEditor.getState();
  const isCurrent = files.some(
    ({ id, text }) => id === earlier?.file.id && text === earlier.file.text,
  );
  return isCurrent && !earlier!.stays ? earlier!.file.name : unusedName(MANIFESTS);
}

/** Writes a file, and keeps the version that it replaces. Returns its id. */
function replaceFile(name: string, text: string): number {
  keepCopy([[name, readContent(name) ?? '']], 'replaced');
  removeBinary(name);
  return writeFile(name, text);
}

/** Opens the manifests of the last conversion in a file, below `notes`. */
export function editManifests(notes = ''): void {
  const { file, result, earlier, sources } = useConverted.getState()!;
  if ('mistake' in result) return;
  const text = notes + (earlier?.conversion ?? result).manifests;
  const same = useEditor.getState().files.find((open) => open.text === text);
  const id = same?.id ?? replaceFile(targetName({ earlier }), text);
  markConverted(id, { from: file.name, text: notes + result.manifests });
  activateFile(id);
  const { name } = activeFile(useEditor.getState());
  // Edits of the earlier conversion are kept.
  setSources(name, [...new Set([...sourcesOf(name), ...sources])]);
  notePasted();
  stopComparing();
  showEditor();
}

/** Applies the manifests of the last conversion, and shows them in the view Application. */
export function applyManifests(): void {
  editManifests();
  showView('application');
  void applyActive();
}

/** Shows the conversion without the edits of the earlier one, whose file then stays as it is. */
export function forgetEdits(): void {
  useConverted.setState({ earlier: undefined });
}

/** Returns the notes as comments, for a page that has no room for the comparison. */
function notesOf({ notes }: Conversion, name: string, earlier: Earlier | undefined): string {
  const language = i18next.language === 'ko' ? 'ko' : 'en';
  const lines = notes.map(
    ({ line, says }) => `${name}:${line}: ${plainText(josa(says[language]))}`,
  );
  if (earlier?.stays) {
    const values = { ns: 'compose', name: earlier.file.name } as const;
    lines.unshift(
      [translate(earlier.stays, values), earlier.lost.join(', ')].join(' '),
      translate('stays', values),
    );
  }
  return lines.map((line) => `# ${line.replace(/\s+/g, ' ').trimEnd()}\n`).join('');
}

/** Opens the `.env` beside a Compose file, with a line for each variable and the caret at the first value. */
export function editVariables(beside: EditorFile, names: readonly string[]): void {
  const name = `${folderPrefix(beside.name)}.env`;
  const old = useEditor.getState().files.find((file) => file.name === name);
  const { text, line, column } = withVariables(old?.text ?? '', names);
  // The new text extends the old one, unless that is in an encoding that the editor cannot show.
  activateFile(old ? writeFile(name, text) : replaceFile(name, text));
  showEditor();
  revealLine(line, column);
}

/** Converts the active file with the editor's other files, and shows the result or its mistake. */
export function convertActive(): void {
  const state = useEditor.getState();
  const file = activeFile(state);
  const folder = folderPrefix(file.name);
  const sources = [...withSources(file.name)];
  const result = convertCompose(file.text, {
    read(path) {
      const content = readContent(folder + path);
      if (content) sources.push(...withSources(normalizeFileName(folder + path)));
      return content;
    },
    name: file.name.slice(folder.length),
    folderName: baseName(folder),
  });
  const earlier = 'mistake' in result ? undefined : earlierEdits(state.files, file.name, result);
  useConverted.setState({ file, result, earlier, sources }, true);
  if ('mistake' in result) lightLines(file, [result.mistake.line], true);
  else if (!beginComparing()) editManifests(notesOf(result, file.name, earlier));
}
