// The plain field indents too, so that the first keys do the same as those after Monaco has loaded.
import type { KeyboardEvent } from 'react';
import { indentAfter } from '../writing/indentRules.ts';
import { isIndentedSeparator, outerColumn } from '../writing/outdent.ts';

/** Returns the lines of a field up to its caret, with the index and the text of the last one. */
function upToCaret({ value, selectionEnd }: HTMLTextAreaElement) {
  const lines = value.slice(0, selectionEnd).split('\n');
  return { lines, line: lines.length - 1, before: lines.at(-1)! };
}

/** Replaces the selection. No other API keeps the field's own Undo. */
const insert = (text: string): void => void document.execCommand('insertText', false, text);

/** Indents the line that Enter has just begun. */
export function indentNewLine(field: HTMLTextAreaElement): void {
  const spaces = ' '.repeat(indentAfter(upToCaret(field).lines.at(-2) ?? ''));
  if (spaces !== '') insert(spaces);
}

/** Moves a `---` that has just been typed to the margin. */
export function outdentSeparator(field: HTMLTextAreaElement): void {
  const { line, before } = upToCaret(field);
  if (!before.endsWith(' ---') || !isIndentedSeparator(field.value.split('\n'), line)) return;
  field.setSelectionRange(field.selectionEnd - before.length, field.selectionEnd);
  insert('---');
}

/** Makes Backspace in a line's indentation go back a level, by selecting what it then deletes. */
export function outdentOnBackspace(event: KeyboardEvent<HTMLTextAreaElement>): void {
  const { key, altKey, ctrlKey, metaKey, currentTarget: field } = event;
  const { selectionStart: start, selectionEnd: end } = field;
  if (key !== 'Backspace' || altKey || ctrlKey || metaKey || start !== end) return;
  const { lines, line, before } = upToCaret(field);
  const outer = /^ +$/.test(before) ? outerColumn(lines, line, before.length) : undefined;
  if (outer !== undefined) field.setSelectionRange(end - before.length + outer, end);
}
