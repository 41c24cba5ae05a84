// The plain field indents too, so that the first keys do the same as those after Monaco has loaded.
import type { KeyboardEvent } from 'react';
import { indentAfter, LEVEL } from '../writing/indentRules.ts';

/** Returns the part of a line that ends at an offset. */
const lineUpTo = (text: string, end: number): string => text.slice(0, end).split('\n').at(-1)!;

/** Indents the line that Enter has just begun. */
export function indentNewLine({ value, selectionStart }: HTMLTextAreaElement): void {
  const spaces = ' '.repeat(indentAfter(lineUpTo(value, selectionStart - 1)));
  // No other API keeps the field's own Undo.
  if (spaces !== '') document.execCommand('insertText', false, spaces);
}

/** Makes Backspace in a line's indentation go back a level, by selecting what it then deletes. */
export function outdentOnBackspace(event: KeyboardEvent<HTMLTextAreaElement>): void {
  const { key, altKey, ctrlKey, metaKey, currentTarget: field } = event;
  const { value, selectionStart: start, selectionEnd: end } = field;
  if (key !== 'Backspace' || altKey || ctrlKey || metaKey || start !== end) return;
  const before = lineUpTo(value, end);
  if (/^ +$/.test(before)) field.setSelectionRange(end - (before.length % LEVEL || LEVEL), end);
}
