import { toBytes } from '../../../../engine/go/bytes.ts';
import type { Encoding } from '../../../../engine/shell/text/decodeBytes.ts';
import { decodeAs, decodeContent, lossyText } from '../../../../engine/shell/text/decodeBytes.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { setText, useEditor } from '../../../base/stores/editorStore.ts';
import { setFilesNotes, useFilesNotes } from '../files/filesNotes.ts';
import { invalidLine } from '../text/invalidLine.ts';
import { putFiles } from './putFiles.ts';

/** A text that a file can be converted to. `utf-8` has U+FFFD in place of the invalid bytes. */
interface Reading {
  readonly encoding: Encoding;
  readonly text: string;
}

/** Returns the texts that the user can choose from for a file that is not UTF-8. */
export function readingsOf(name: string, content: string): readonly Reading[] {
  const decoded = decodeContent(content);
  if ('text' in decoded) return [];
  const bytes = toBytes(content);
  const readAs = (encoding: Encoding): readonly Reading[] => {
    const text = decodeAs(encoding, bytes);
    return text === undefined || text.includes('\0') ? [] : [{ encoding, text }];
  };
  if (decoded.refused === 'utf16') return [...readAs('utf-16le'), ...readAs('utf-16be')];
  // Earlier releases stored a file with its comments already decoded.
  const shown = useEditor.getState().files.find((file) => file.name === name)?.text;
  const korean = readAs('euc-kr');
  // Any bytes are valid Latin-1, so beside Korean it would only be a wrong choice.
  const whole = korean.length > 0 ? korean : readAs('windows-1252');
  return [...whole, { encoding: 'utf-8', text: shown ?? lossyText(bytes) }];
}

/** Replaces a file by a text in UTF-8. Its bytes go to the trash, and a note offers Undo. */
export function convertFile(name: string, text: string): void {
  const opened = putFiles(new Map([[name, text]]));
  const others = useFilesNotes.getState().refused?.filter(({ params }) => params['name'] !== name);
  setFilesNotes({
    opened: opened && { ...opened, isConverted: true },
    refused: others?.length ? others : undefined,
  });
}

/** Matches a comment from its first unreadable character on, in a file's text and in its bytes. */
const UNREADABLE = /[\udc80-\udcff\uFFFD].*/gu;

/** Stores an edit that the page has made. Comments that are not UTF-8 keep their bytes, unless it changes them. */
export function rewriteFile(id: number, text: string): void {
  const file = useEditor.getState().files.find((one) => one.id === id);
  if (!file || file.text === text || !invalidLine(file)) return setText(id, text);
  const content = withOwnBytes(file, text);
  if (content === undefined) convertFile(file.name, text);
  else setText(id, text, content);
}

function withOwnBytes({ text: old, content = old }: EditorFile, text: string): string | undefined {
  const [before, after, bytes] = [old, text, content].map((one) => one.match(UNREADABLE) ?? []);
  if (before!.length !== bytes!.length || before!.join('\n') !== after!.join('\n'))
    return undefined;
  return text.replace(UNREADABLE, () => bytes!.shift()!);
}
