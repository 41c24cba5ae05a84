// The plain field indents too, so that the first keys do the same as those after Monaco has loaded.
import { indenter } from '../writing/Indenter.ts';
import { indentAfter, LEVEL } from '../writing/indentRules.ts';
import { outerColumn } from '../writing/outdent.ts';

/** Returns the lines of a field, with the index of the caret's line and its text before the caret. */
function atCaret({ value, selectionEnd }: Pick<HTMLTextAreaElement, 'value' | 'selectionEnd'>) {
  const above = value.slice(0, selectionEnd).split('\n');
  return { lines: value.split('\n'), line: above.length - 1, before: above.at(-1)! };
}

/** Our own spaces cause the same events as typed ones. */
let isInserting = false;

/** Replaces the selection. No other API keeps the field's own Undo. */
function insert(text: string): void {
  isInserting = true;
  document.execCommand('insertText', false, text);
  isInserting = false;
}

/** Deletes spaces from the beginning of a line that is not below the caret. */
function deleteSpaces(field: HTMLTextAreaElement, line: number, count: number): void {
  const { value, selectionEnd: caret } = field;
  const start = value.split('\n', line).reduce((sum, text) => sum + text.length + 1, 0);
  field.setSelectionRange(start, start + count);
  document.execCommand('delete');
  field.setSelectionRange(caret - count, caret - count);
}

/** Indents the line that Enter has just begun. A line that stayed empty keeps no spaces. */
function indentNewLine(field: HTMLTextAreaElement): void {
  const { lines, line } = atCaret(field);
  const above = lines[line - 1] ?? '';
  if (/^ +$/.test(above)) deleteSpaces(field, line - 1, above.length);
  const spaces = ' '.repeat(indentAfter(above));
  if (spaces !== '') insert(spaces);
}

/** Makes the moves that a key asks for. Safari would drop the key if they came before it. */
function moveLines(field: HTMLTextAreaElement, key: string): void {
  const { value, selectionEnd: end } = field;
  const start = end - key.length;
  const earlier = { value: value.slice(0, start) + value.slice(end), selectionEnd: start };
  const { lines, line, before } = atCaret(earlier);
  for (const move of indenter.beforeKey(lines, line, before.length, key))
    deleteSpaces(field, move.line, move.from - move.to);
}

/** Indents after a key has been typed. In other files than YAML, only Enter does. */
export function indentAfterKey(
  field: HTMLTextAreaElement,
  { inputType, data }: InputEvent,
  isYaml: boolean,
): void {
  const key = inputType === 'insertLineBreak' ? '\n' : inputType === 'insertText' && data;
  if (!key || isInserting) return;
  // The spaces are another edit, which must see this one rendered.
  queueMicrotask(() => {
    if (isYaml) moveLines(field, key);
    if (key === '\n') indentNewLine(field);
  });
}

/** Handles Backspace, Tab and Shift+Tab in a line's indentation. */
function changeLevel(field: HTMLTextAreaElement, event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  if (altKey || ctrlKey || metaKey || field.selectionStart !== field.selectionEnd) return;
  const { lines, line, before } = atCaret(field);
  const column = before.length;
  if (!/^ *$/.test(before) || (column === 0 && (key === 'Backspace' || shiftKey))) return;
  const outer = key === 'Backspace' ? outerColumn(lines, line, column) : undefined;
  // Inside a block scalar, Monaco goes back to a tab stop.
  const count = outer === undefined ? column % LEVEL || LEVEL : column - outer;
  event.preventDefault();
  if (key === 'Tab' && !shiftKey) insert(' '.repeat(LEVEL - (column % LEVEL)));
  else deleteSpaces(field, line, count);
}

/** Lets Backspace and Tab change the level of a line, as in Monaco. Returns the function that removes them. */
export function addLevelKeys(field: HTMLTextAreaElement): () => void {
  const listening = new AbortController();
  const options = { signal: listening.signal };
  // Tab still leaves the field for someone who only passes through it, and after Escape.
  let isTyping = false;
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') isTyping = false;
    if (event.key === 'Backspace' || (event.key === 'Tab' && isTyping)) changeLevel(field, event);
  };
  field.addEventListener('input', () => (isTyping = true), options);
  field.addEventListener('keydown', onKey, options);
  field.addEventListener('blur', () => (isTyping = false), options);
  return () => listening.abort();
}
