import { beforeEach, expect, it } from 'vitest';
import { fromBytes } from '../../../engine/go/bytes.ts';
import { MAX_FILES } from '../../../engine/shell/fileNames.ts';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { createShell } from '../../../clients/library/createShell.ts';
import { runLine } from '../../../clients/terminal/runLine.ts';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { cp949 } from '../../../tooling/testing/savedForms.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import type { SharedRun } from '../../base/link/shareCode.ts';
import { decodeShare, encodeShare } from '../../base/link/shareCode.ts';
import {
  activeFile,
  FIRST_FILES,
  markConverted,
  restoreFiles,
  useEditor,
} from '../../base/stores/editorStore.ts';
import { allContents, writeContent } from '../editor/opening/fileContents.ts';
import { fileStep } from './fileStep.ts';
import { hasConvertedVariables } from './privateFiles.ts';
import { hasSecret, writesSecret } from './secrets.ts';
import { packFiles, showRunFiles } from './sharedFiles.ts';

pageClock.inject(new HandClock());

const STAMP = { at: 1, seq: 1, step: 1 };
const RUN: SharedRun = {
  format: 1,
  engine: '',
  scenario: 'small',
  seed: 1,
  commands: [],
  until: STAMP,
  hash: '',
  selected: '',
  file: { name: 'old.yml', text: 'a: b' },
};
const EXAMPLES = FIRST_FILES.map(({ name, text }) => [name, text] as const);
const FRONT = { id: 1, name: 'app/a.yaml', text: '# 한' };

beforeEach(() => restoreFiles({ files: FIRST_FILES, active: 1, binaries: new Map() }));

it('a run brings back all files with their bytes, in place of the examples', async () => {
  const contents = new Map([
    ...EXAMPLES.slice(1),
    [FRONT.name, fromBytes(cp949(FRONT.text))],
    ['empty', ''],
    ['marked.txt', '\uFEFFa\r\n'],
    ['ks.jks', '\udcfe\udced\0\u0001'],
  ]);
  const run = await decodeShare(await encodeShare({ ...RUN, ...packFiles(contents, FRONT) }));
  showRunFiles(run);
  expect([...allContents()]).toEqual([...contents]);
  expect(run.file).toEqual({ name: FRONT.name, text: '# 한' });
  expect(activeFile(useEditor.getState()).name).toBe(FRONT.name);
});

it('an older run still shows its file in UTF-16 without a mark', () => {
  const front = { ...FRONT, text: 'kind: Pod' };
  const content = fromBytes(Buffer.from(front.text, 'utf16le'));
  showRunFiles(packFiles(new Map([[front.name, content]]), front));
  expect(activeFile(useEditor.getState())).toMatchObject({ text: front.text, content });
});

it('a run holds neither the text of an example nor a file that is left out, even in front', () => {
  expect(packFiles(new Map(EXAMPLES), { id: 3, name: '.env', text: 'KEY=a' })).toEqual({
    file: { name: '', text: '' },
    files: [{ name: 'nginx.yaml' }, { name: 'ubuntu.yaml' }],
  });
});

it('an older run has its one file, which is not added twice', () => {
  showRunFiles(RUN);
  showRunFiles(RUN);
  expect([...allContents()]).toEqual([['old.yml', 'a: b']]);
});

it("a run opens in a folder of its own if it would overwrite one of the user's files", () => {
  const own = { 'old.yml': 'mine', 'run/old.yml': 'mine too', 'ks.jks': '\udcfe\udced\0\u0001' };
  for (const [name, content] of Object.entries(own)) writeContent(name, content);
  showRunFiles(RUN);
  expect(Object.fromEntries(allContents())).toEqual({ ...own, 'run-2/old.yml': 'a: b' });
  expect(activeFile(useEditor.getState()).name).toBe('run-2/old.yml');
});

it('a run without files leaves a first visit with an empty editor', () => {
  showRunFiles(packFiles(new Map(), FRONT));
  expect([...allContents()]).toEqual([['new.yaml', '']]);
});

it.each([
  [{}],
  [[null]],
  [[{ name: '' }]],
  [[{ name: 'a', text: 1 }]],
  [[{ name: 'a', base64: '*' }]],
])('the files %j are refused', async (files) => {
  const code = await encodeShare({ ...RUN, files } as SharedRun);
  await expect(decodeShare(code)).rejects.toMatchObject({ problem: 'content', message: 'files' });
});

it('a run that could not be opened is not written', async () => {
  const files = [{ name: 'a', text: 'a'.repeat(20_000_000) }];
  await expect(encodeShare({ ...RUN, files })).rejects.toMatchObject({ problem: 'size' });
});

it('a run holds as many files as the editor, and their names are normalized', async () => {
  const files = Array.from({ length: MAX_FILES }, (_, i) => ({ name: `a\\${i}`, text: 'a' }));
  showRunFiles(await decodeShare(await encodeShare({ ...RUN, files })));
  expect([allContents().size, allContents().get('a/7')]).toEqual([MAX_FILES, 'a']);
  files.push({ name: 'more', text: '' });
  await expect(encodeShare({ ...RUN, files })).rejects.toMatchObject({ problem: 'size' });
});

it('warns about converted manifests only if they are included beside a private file', () => {
  markConverted(1, { from: 'compose.yaml', text: '' });
  expect(hasConvertedVariables(new Set(), new Set())).toBe(false);
  const secret = new Set(['config/db.conf']);
  expect(hasConvertedVariables(secret, new Set())).toBe(true);
  expect(hasConvertedVariables(secret, new Set(allContents().keys()))).toBe(false);
});

it('finds Secrets in commands that write them, and in texts', () => {
  const writes = (method: string, resource: string): boolean =>
    writesSecret([
      { ...STAMP, command: { do: 'request', method, path: `/api/v1/namespaces/a/${resource}` } },
    ]);
  expect([writes('POST', 'secrets'), writes('PATCH', 'secrets/b')]).toEqual([true, true]);
  expect([writes('GET', 'secrets/b'), writes('POST', 'configmaps')]).toEqual([false, false]);
  const texts = [
    'a: b\nkind: Secret',
    '{"kind":"Secret"}',
    'k create secret generic a',
    '- kind: Secret',
    'secretGenerator:',
  ];
  expect([...texts, 'kind: SecretStore'].filter(hasSecret)).toEqual(texts);
});

it('a written link applies a manifest, and writes any other file as it is', async () => {
  expect(fileStep({ name: 'a.yaml', text: 'kind: Pod' })).toEqual({
    name: 'apply',
    value: 'kind: Pod',
  });
  const text = "A='$(b)' \\n\\c 100%\r\n\tB=한!\n";
  const { value } = fileStep({ name: 'my app/.env', text });
  const shell = createShell(bootDriver({ nodes: 1, controlPlanes: 1 }));
  expect((await runLine(`k version >/dev/null; ${value}; cat 'my app/.env'`, shell)).stdout).toBe(
    text,
  );
});
