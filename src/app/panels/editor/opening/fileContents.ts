import { normalizeFileName } from '../../../../engine/shell/fileNames.ts';
import type { DecodedBytes } from '../../../../engine/shell/text/decodeBytes.ts';
import { decodeContent } from '../../../../engine/shell/text/decodeBytes.ts';
import { decodeManifest } from '../../../../engine/kubectl/manifest/decodeManifest.ts';
import {
  discardFile,
  dropVerdicts,
  FIRST_FILES,
  freeName,
  nextId,
  removeBinary,
  setFiles,
  useEditor,
  writeBinary,
  writeFile,
} from '../../../base/stores/editorStore.ts';
import { isYamlName } from '../../../../clients/kubectl/manifest/isManifest.ts';

// The editor's files as the terminal sees them: a content is a string of bytes (`engine/go/bytes.ts`).

const named = (name: string) => useEditor.getState().files.find((f) => f.name === name);

/** Returns the names of the editor's files and of the binary ones. */
export function fileNames(): readonly string[] {
  const { files, binaries } = useEditor.getState();
  return [...files.map((f) => f.name), ...binaries.keys()];
}

/** Returns `wanted`, with a number if a file of either sort or one of `reserved` has that name. */
export function unusedName(wanted: string, reserved: Iterable<string> = []): string {
  return freeName(
    [...fileNames(), ...reserved].map((name) => ({ name })),
    wanted,
  );
}

/** Returns the bytes of a file. */
export function readContent(path: string): string | undefined {
  const name = normalizeFileName(path);
  const file = named(name);
  return file ? (file.content ?? file.text) : useEditor.getState().binaries.get(name);
}

/** Returns the bytes of all files, by name. */
export function allContents(): ReadonlyMap<string, string> {
  const { files, binaries } = useEditor.getState();
  return new Map([...files.map((f) => [f.name, f.content ?? f.text] as const), ...binaries]);
}

/** Returns whether a file is one of the examples of a first visit, with its name and its text. */
export function isUneditedExample(name: string, content: string): boolean {
  return FIRST_FILES.some((file) => file.name === name && file.text === content);
}

/** Removes a file of either sort. The caller keeps a copy: see `files/deletedFiles.ts`. */
export function removeContent(name: string): void {
  const file = named(name);
  if (file) discardFile(file.id);
  removeBinary(name);
}

/** Monaco would make the line ends equal itself, and that would count as an edit. */
function withEqualLineEnds(text: string): string {
  const isMixed = text.includes('\r') && /\r(?!\n)|(?:^|[^\r])\n/.test(text);
  return isMixed ? text.replace(/\r\n?/g, '\n') : text;
}

/** Returns the text that the editor shows for a content, or why it shows none. */
export function editorText(name: string, content: string): DecodedBytes {
  const decoded = isYamlName(name) ? decodeManifest(content) : decodeContent(content);
  return 'text' in decoded ? { text: withEqualLineEnds(decoded.text) } : decoded;
}

/** Replaces or creates a file. Returns its id in the editor, or undefined if it is no text. */
export function writeContent(name: string, content: string): number | undefined {
  const decoded = editorText(name, content);
  if ('refused' in decoded) {
    removeContent(name);
    writeBinary(name, content);
    return undefined;
  }
  removeBinary(name);
  const { text } = decoded;
  return writeFile(name, text, text === content ? undefined : content);
}

/** If more files than this arrive together, they are listed without a tab each. */
export const NEW_TABS_MAX = 8;

/** Writes many files in one step, and removes those whose content is undefined. */
export function changeContents(changes: ReadonlyMap<string, string | undefined>): void {
  const state = useEditor.getState();
  const files = new Map(state.files.map((file) => [file.name, file]));
  const binaries = new Map([...state.binaries].filter(([name]) => !changes.has(name)));
  const changed = new Set([...changes.keys()].map((name) => files.get(name)?.id));
  const isMany = changes.size > NEW_TABS_MAX || undefined;
  let freeId = nextId(state);
  for (const [name, content] of changes) {
    const decoded = content === undefined ? undefined : editorText(name, content);
    if (decoded && 'text' in decoded) {
      const { text } = decoded;
      const { id, isClosed } = files.get(name) ?? { id: freeId++, isClosed: isMany };
      files.set(name, {
        id,
        name,
        text,
        content: text === content ? undefined : content,
        isClosed,
      });
    } else {
      files.delete(name);
      if (content !== undefined) binaries.set(name, content);
    }
  }
  // The last Apply of a changed file was about another text.
  dropVerdicts((id) => !changed.has(id));
  setFiles([...files.values()], binaries);
}
