import { expect, it } from 'vitest';
import { LineEditor, splitKeys } from './LineEditor.ts';

const HISTORY = ['kubectl get pod web', 'echo "a b"', 'ls>out.txt'];

it.each([
  ['Escape keeps the match of a search', '\x12get\x1b -w', 'kubectl get pod web -w'],
  ['Ctrl+C drops it', '\x12get\x03', ''],
  ['Ctrl+Y inserts words that were cut in a row', 'a b c\x17\x1b\x7fx \x19', 'a x b c'],
  ['a later cut replaces an earlier one', 'a\x15b c\x02\x0b\x01\x19', 'cb '],
  ['a cut outlasts its line', 'long\x15ls\r\x19', 'long'],
  ['Alt+. inserts the last argument', 'cat \x1b.', 'cat out.txt'],
  ['Alt+. again goes further back', 'cat \x1b.\x1b.', 'cat "a b"'],
  ['Alt+. starts over after another key', '\x1b. \x1b.', 'out.txt out.txt'],
])('%s', (_, keys, line) => {
  const editor = new LineEditor(() => HISTORY);
  for (const key of splitKeys(keys)) if (editor.key(key).did === 'enter') editor.take();
  expect(editor.text).toBe(line);
});
