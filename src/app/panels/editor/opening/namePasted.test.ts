import { beforeEach, expect, it } from 'vitest';
import {
  activeFile,
  dropVerdicts,
  FIRST_FILE,
  FIRST_FILES,
  restoreFiles,
  setText,
  setVerdicts,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { namePasted } from './namePasted.ts';

const manifest = (kind: string, name: string): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;

function namesAfter(pasted: string, text = pasted): readonly string[] {
  setText(FIRST_FILE.id, text);
  namePasted(FIRST_FILE, pasted);
  expect(activeFile(useEditor.getState())).toMatchObject({ id: FIRST_FILE.id, text });
  return useEditor.getState().files.map(({ name }) => name);
}

beforeEach(() => {
  restoreFiles({ files: FIRST_FILES, active: FIRST_FILE.id });
  dropVerdicts();
});

it('names the file after the main object of a paste that replaces its text', () => {
  const text = `${manifest('Service', 'front')}---\n${manifest('Pod', 'web')}`;
  expect(namesAfter(text.replaceAll('\n', '\r\n'), text)).toEqual(['web.yaml', 'ubuntu.yaml']);
});

it('takes the name of an unused example', () => {
  expect(namesAfter(manifest('Pod', 'ubuntu'))).toEqual(['ubuntu.yaml']);
});

it.each([
  ['edited', () => setText(FIRST_FILES[1]!.id, '# mine')],
  ['applied', () => setVerdicts(FIRST_FILES[1]!.id, [])],
])('keeps an example that was %s', (_, use) => {
  use();
  expect(namesAfter(manifest('Pod', 'ubuntu'))).toEqual(['ubuntu-2.yaml', 'ubuntu.yaml']);
});

it.each([
  [
    'a part of the text',
    manifest('Pod', 'web'),
    `${FIRST_FILE.text}\n---\n${manifest('Pod', 'web')}`,
  ],
  ['no manifest', '# homework', undefined],
  ['a name that is no file name', manifest('Pod', '"a b"'), undefined],
])('keeps the name for %s', (_, pasted, text) => {
  expect(namesAfter(pasted, text)).toEqual(['nginx.yaml', 'ubuntu.yaml']);
});
