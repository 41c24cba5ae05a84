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
  writeFile,
} from '../../../base/stores/editorStore.ts';
import { formerNamesOf } from '../../../base/stores/terminalFiles.ts';
import { createFile, renamePath } from '../files/nameFiles.ts';
import { awaitedNames } from './awaitedFiles.ts';
import { nameAfterPaste } from './incoming.ts';

await import('./namePasted.ts');

const manifest = (kind: string, name: string): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;

function paste(pasted: string, text = pasted): void {
  nameAfterPaste(pasted);
  setText(useEditor.getState().active, text);
}

async function names(): Promise<readonly string[]> {
  await awaitedNames.ended();
  return useEditor.getState().files.map(({ name }) => name);
}

async function namesAfter(pasted: string, text = pasted): Promise<readonly string[]> {
  const { active } = useEditor.getState();
  paste(pasted, text);
  const all = await names();
  expect(activeFile(useEditor.getState())).toMatchObject({ id: active, text });
  return all;
}

beforeEach(() => {
  restoreFiles({ files: FIRST_FILES, active: FIRST_FILE.id });
  dropVerdicts();
});

it('names the file after the main object of a paste that replaces its text', async () => {
  const text = `${manifest('Service', 'front')}---\n${manifest('Pod', 'web')}`;
  expect(await namesAfter(text.replaceAll('\n', '\r\n'), text)).toEqual([
    'web.yaml',
    'ubuntu.yaml',
  ]);
});

it('takes the name of an unused example', async () => {
  expect(await namesAfter(manifest('Pod', 'ubuntu'))).toEqual(['ubuntu.yaml']);
});

it.each([
  ['edited', () => setText(FIRST_FILES[1]!.id, '# mine')],
  ['applied', () => setVerdicts(FIRST_FILES[1]!.id, [])],
])('keeps an example that was %s', async (_, use) => {
  use();
  expect(await namesAfter(manifest('Pod', 'ubuntu'))).toEqual(['ubuntu-2.yaml', 'ubuntu.yaml']);
});

it.each([
  [
    'a part of the text',
    manifest('Pod', 'web'),
    `${FIRST_FILE.text}\n---\n${manifest('Pod', 'web')}`,
  ],
  ['no manifest', '# homework', undefined],
  ['a name that is no file name', manifest('Pod', '"a b"'), undefined],
])('keeps the name for %s', async (_, pasted, text) => {
  expect(await namesAfter(pasted, text)).toEqual(['nginx.yaml', 'ubuntu.yaml']);
});

it('names the file again at each paste, also after edits, and keeps its earlier names for Share', async () => {
  paste(manifest('Pod', 'one'));
  paste(manifest('Pod', 'two'));
  setText(FIRST_FILE.id, '# typed before the name has arrived');
  expect(await names()).toEqual(['two.yaml', 'ubuntu.yaml']);
  expect(await namesAfter(manifest('Pod', 'three'))).toEqual(['three.yaml', 'ubuntu.yaml']);
  expect(formerNamesOf('three.yaml')).toEqual(expect.arrayContaining(['one.yaml', 'nginx.yaml']));
});

it.each([
  ['renamed', () => renamePath('nginx.yaml', 'mine.yaml'), 'mine.yaml'],
  ['created', () => createFile('mine.yaml'), 'mine.yaml'],
  ['written in the terminal', () => writeFile('nginx.yaml', '# mine'), 'nginx.yaml'],
  [
    'listed in a kustomization',
    () => writeFile('kustomization.yaml', 'resources: [nginx.yaml]'),
    'nginx.yaml',
  ],
])('keeps the name of a file that was %s', async (_, choose, name) => {
  choose();
  await namesAfter(manifest('Pod', 'web'));
  expect(activeFile(useEditor.getState()).name).toBe(name);
});

it('keeps a name that the user gives before the automatic one has arrived', async () => {
  paste(manifest('Pod', 'web'));
  renamePath('nginx.yaml', 'mine.yaml');
  expect(await names()).toEqual(['mine.yaml', 'ubuntu.yaml']);
});
