import { normalizeFileName } from '../../../engine/shell/fileNames.ts';
import { fromBytes, isUtf8, toBytes } from '../../../engine/go/bytes.ts';
import type { SharedFile, SharedRun } from '../../base/link/shareCode.ts';
import { fromBase64Url, toBase64Url } from '../../base/link/shareCode.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import {
  dropVerdicts,
  FIRST_FILES,
  freeName,
  nextId,
  restoreFiles,
  useEditor,
} from '../../base/stores/editorStore.ts';
import {
  allContents,
  editorText,
  isUneditedExample,
  NEW_TABS_MAX,
} from '../editor/opening/fileContents.ts';
import { closeFilesNotes } from '../editor/files/filesNotes.ts';

type RunFiles = Pick<SharedRun, 'file' | 'files'>;

/** Returns the fields of a run for these contents. `front` is the file that the editor shows. */
export function packFiles(contents: ReadonlyMap<string, string>, front: EditorFile): RunFiles {
  const file = contents.has(front.name)
    ? { name: front.name, text: front.text }
    : { name: '', text: '' };
  const files = [...contents].map(([name, content]): SharedFile => {
    const isKnown = name === file.name ? content === file.text : isUneditedExample(name, content);
    if (isKnown) return { name };
    return isUtf8(content)
      ? { name, text: content }
      : { name, base64: toBase64Url(toBytes(content)) };
  });
  return { file, files };
}

function unpackFiles({ file, files }: RunFiles): ReadonlyMap<string, string> {
  const contents = new Map<string, string>();
  for (const { name, text, base64 } of files ?? (file.text === '' ? [] : [{ name: file.name }])) {
    const known = [file, ...FIRST_FILES].find((other) => other.name === name)?.text;
    const normal = normalizeFileName(name);
    const taken = contents.has(normal)
      ? [...contents.keys()].map((other) => ({ name: other }))
      : [];
    contents.set(
      freeName(taken, normal),
      base64 === undefined ? (text ?? known ?? '') : fromBytes(fromBase64Url(base64)),
    );
  }
  return contents;
}

/** Returns the folder, or '', in which a run's files overwrite none of the user's. */
function freeFolder(
  contents: ReadonlyMap<string, string>,
  own: ReadonlyMap<string, string>,
): string {
  for (let count = 0; ; count++) {
    const folder = ['', 'run/'][count] ?? `run-${count}/`;
    // They move together, because a Compose file or a kustomization finds the others by name.
    const fits = [...contents].every(
      ([name, content]) => (own.get(folder + name) ?? content) === content,
    );
    if (fits) return folder;
  }
}

/** Opens the files of a run beside the user's own. They replace only unedited examples. Returns their folder, or ''. */
export function showRunFiles(run: RunFiles): string {
  const before = useEditor.getState();
  const own = new Map([...allContents()].filter((file) => !isUneditedExample(...file)));
  const contents = unpackFiles(run);
  const folder = freeFolder(contents, own);
  const isClosed = contents.size > NEW_TABS_MAX || undefined;
  const front = folder + normalizeFileName(run.file.name);
  let id = nextId(before);
  const files = before.files.filter(({ name }) => own.has(name));
  const binaries = new Map(before.binaries);
  for (const [path, content] of contents) {
    const name = folder + path;
    if (own.has(name)) continue;
    const read = editorText(name, content);
    // Earlier releases showed UTF-16 without a mark, and their runs have the text of the file in front.
    const wasShown = name === front && 'refused' in read && read.refused === 'utf16';
    const decoded = wasShown ? run.file : read;
    if ('refused' in decoded) {
      binaries.set(name, content);
      continue;
    }
    const { text } = decoded;
    files.push({ id: id++, name, text, content: text === content ? undefined : content, isClosed });
  }
  if (files.length === 0) files.push({ id, name: 'new.yaml', text: '' });
  const { id: active } = files.find(({ name }) => name === front) ?? files[0]!;
  closeFilesNotes();
  dropVerdicts();
  restoreFiles({ files, active, binaries });
  return folder;
}
