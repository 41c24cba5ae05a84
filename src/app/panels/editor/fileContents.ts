import { decodeContent } from '../../../kubectl/manifest/decodeFile.ts';
import {
  closeFile,
  removeBinary,
  useEditor,
  writeBinary,
  writeFile,
} from '../../base/stores/editorStore.ts';

// The editor's files as the terminal sees them: a content is a string of bytes (`engine/shell/text/bytes.ts`).

const named = (name: string) => useEditor.getState().files.find((f) => f.name === name);

/** Returns the names of the editor's files and of the binary ones. */
export function fileNames(): readonly string[] {
  const { files, binaries } = useEditor.getState();
  return [...files.map((f) => f.name), ...binaries.keys()];
}

/** Returns the bytes of a file. */
export function readContent(name: string): string | undefined {
  const file = named(name);
  return file ? (file.content ?? file.text) : useEditor.getState().binaries.get(name);
}

/** Removes a file of either sort. */
export function removeContent(name: string): void {
  const file = named(name);
  if (file) closeFile(file.id);
  removeBinary(name);
}

/** Monaco would make the line ends equal itself, and that would count as an edit. */
function withEqualLineEnds(text: string): string {
  const isMixed = text.includes('\r') && /\r(?!\n)|(?:^|[^\r])\n/.test(text);
  return isMixed ? text.replace(/\r\n?/g, '\n') : text;
}

/** Replaces or creates a file. Returns its id in the editor, or undefined if it is no text. */
export function writeContent(name: string, content: string): number | undefined {
  const decoded = decodeContent(content);
  if ('refused' in decoded) {
    removeContent(name);
    writeBinary(name, content);
    return undefined;
  }
  removeBinary(name);
  const text = withEqualLineEnds(decoded.text);
  return writeFile(name, text, text === content ? undefined : content);
}
