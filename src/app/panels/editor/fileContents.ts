import type { DecodedBytes } from '../../../engine/shell/text/decodeBytes.ts';
import { decodeContent } from '../../../kubectl/manifest/decodeFile.ts';
import { decodeManifest } from '../../../kubectl/manifest/decodeManifest.ts';
import {
  closeFile,
  FIRST_FILES,
  removeBinary,
  useEditor,
  writeBinary,
  writeFile,
} from '../../base/stores/editorStore.ts';
import { isYamlName } from './isManifest.ts';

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

/** Returns the bytes of all files, by name. */
export function allContents(): ReadonlyMap<string, string> {
  return new Map(fileNames().map((name) => [name, readContent(name)!]));
}

/** Returns whether a file is one of the examples of a first visit, with its name and its text. */
export function isUneditedExample(name: string, content: string): boolean {
  return FIRST_FILES.some((file) => file.name === name && file.text === content);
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
