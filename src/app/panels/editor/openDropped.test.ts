import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate/browser';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { bootDriver } from '../../../library/bootDriver.ts';
import { createShell } from '../../../library/createShell.ts';
import { runLine } from '../../../terminal/runLine.ts';
import { isLecture } from '../../../lessons/lecture/readLecture.ts';
import { HandClock } from '../../../testing/HandClock.ts';
import { cp949, savedForms } from '../../../testing/savedForms.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { handIn } from '../../base/session/handedIn.ts';
import {
  activeFile,
  FIRST_FILES,
  markConverted,
  restoreFiles,
  setText,
  useEditor,
} from '../../base/stores/editorStore.ts';
import { EDITOR_FILES } from '../terminal/editorFiles.ts';
import { allContents, readContent } from './fileContents.ts';
import { closeFilesNotes, closeNotesForApply, useFilesNotes } from './files/filesNotes.ts';
import { writeZip } from './files/writeZip.ts';
import { openDropped } from './openDropped.ts';

vi.stubGlobal('window', { location: {} });
pageClock.inject(new HandClock());

const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: 한}\n';
const shell = createShell(bootDriver({ nodes: 1, controlPlanes: 1 }), EDITOR_FILES);

beforeEach(() => {
  restoreFiles({ files: FIRST_FILES, active: 1, binaries: new Map() });
  closeFilesNotes();
});

/** Drops files together, and returns the refusals. */
async function dropAll(files: Readonly<Record<string, Uint8Array | string>>) {
  await openDropped(
    Object.entries(files).map(([name, bytes]) => new File([Buffer.from(bytes)], name)),
  );
  return useFilesNotes.getState().refused ?? [];
}

const drop = (name: string, bytes: Uint8Array | string) => dropAll({ [name]: bytes });
const opened = () => useFilesNotes.getState().opened;
const shown = () => activeFile(useEditor.getState());

async function run(line: string): Promise<string> {
  const { stdout, stderr } = await runLine(`k version >/dev/null; ${line}`, shell);
  return stdout + stderr;
}

it('shows the text of a file, and gives the terminal its bytes until it is edited', async () => {
  const forms = [...savedForms(MAP), Buffer.from(MAP.replace('\n', '\r\n'))];
  for (const [i, bytes] of forms.entries()) {
    expect(await drop(`${i}.yaml`, bytes)).toEqual([]);
    expect([MAP, MAP.replaceAll('\n', '\r\n')]).toContain(shown().text);
    expect(await run(`cp ${i}.yaml copy; cat copy > b; sha256sum < b; yq -r .data.k b`)).toBe(
      `${createHash('sha256').update(bytes).digest('hex')}  -\n한\n`,
    );
  }
  expect(shown().text).toBe(MAP);
  setText(shown().id, 'edited');
  expect(await run(`cat ${shown().name}`)).toBe('edited');
});

it('gives other files to the terminal only, which refuses them as text', async () => {
  const bytes = Buffer.from([0xfe, 0xed, 0, 1]);
  expect(await drop('ks.jks', bytes)).toEqual([
    { code: 'binary', params: { name: 'ks.jks', line: 1 } },
  ]);
  expect(await drop('old.yaml', cp949(MAP))).toEqual([
    { code: 'encoding', params: { name: 'old.yaml', line: 4 } },
  ]);
  const secret =
    'k create secret generic s --from-file=ks.jks --dry-run=client -o jsonpath={.data}';
  expect(await run(`tar cf a.tar ks.jks; rm ks.jks; tar xf a.tar; ${secret}`)).toBe(
    '{"ks.jks":"/u0AAQ=="}',
  );
  expect(await run('k apply -f old.yaml')).toContain('old.yaml:4: not a text in UTF-8 or UTF-16');
  expect([...useEditor.getState().binaries.keys()].sort()).toEqual(['a.tar', 'ks.jks', 'old.yaml']);
  await run('echo a > old.yaml');
  expect(shown()).toMatchObject({ name: 'old.yaml', text: 'a\n' });
});

it('shows comments in CP949, which kubectl accepts with -f and refuses in a kustomization', async () => {
  const text = `# 한\n${MAP.replace('한', 'v')}`;
  expect(await dropAll({ 'old.yaml': cp949(text) })).toEqual([]);
  expect(shown().text).toBe(text);
  expect(await run('wc -c < old.yaml')).toBe(`${cp949(text).length}\n`);
  expect(await run('k create --dry-run=client -o name -f old.yaml -f - < old.yaml')).toBe(
    'configmap/a\nconfigmap/a\n',
  );
  expect(await run('echo "resources: [old.yaml]" > kustomization.yaml; k kustomize')).toContain(
    'old.yaml:1: not a text',
  );
});

describe('a file whose name exists', () => {
  it('replaces it, and one Undo takes back the whole drop', async () => {
    await dropAll({ '.env': 'PW=first', ks: Uint8Array.of(0, 1) });
    const before = allContents();
    await dropAll({ '.env': 'PW=second', ks: 'text', 'a.yaml': MAP });
    expect([...allContents()].slice(2)).toEqual([
      ['.env', 'PW=second'],
      ['ks', 'text'],
      ['a.yaml', MAP],
    ]);
    closeNotesForApply();
    expect(opened()).toMatchObject({
      count: 3,
      canApply: true,
      replaced: ['.env', 'ks'],
      backups: [],
    });
    opened()!.undo!();
    expect(allContents()).toEqual(before);
    expect(shown().name).toBe('.env');
  });

  it('replaces one that was refused for its encoding', async () => {
    expect(await drop('.env', cp949('PW=한'))).toMatchObject([{ code: 'encoding' }]);
    expect(await drop('.env', 'PW=한')).toEqual([]);
    expect([...allContents()].slice(2)).toEqual([['.env', 'PW=한']]);
  });

  it.each([MAP, Uint8Array.of(0, 1)])('is no conversion until Undo, case %#', async (bytes) => {
    const converted = { from: 'compose.yaml', text: 'a: b' };
    const conversions = () => useEditor.getState().files.flatMap((file) => file.converted ?? []);
    await drop('manifests.yaml', converted.text);
    markConverted(shown().id, converted);
    await drop('manifests.yaml', bytes);
    expect(conversions()).toEqual([]);
    opened()!.undo!();
    expect(conversions()).toEqual([converted]);
  });

  it('has no note if it is the same', async () => {
    await drop('a.yaml', MAP);
    await drop('a.yaml', MAP);
    expect(opened()).toBeUndefined();
  });

  it('keeps typed text over later drops, and text that was typed before Undo', async () => {
    await drop('a.txt', 'one');
    setText(shown().id, 'typed');
    await drop('a.txt', 'two');
    expect(opened()!.backups).toEqual(['a.txt.bak']);
    await dropAll({ 'a.txt': 'three', 'b.txt': 'added' });
    for (const { id, name } of useEditor.getState().files.slice(2)) setText(id, `typed in ${name}`);
    opened()!.undo!();
    expect(Object.fromEntries([...allContents()].slice(2))).toEqual({
      'a.txt': 'two',
      'b.txt': 'typed in b.txt',
      'a.txt.bak': 'typed',
      'a.txt-2.bak': 'typed in a.txt',
    });
  });

  it('drops the copy when Undo brings the typed text back', async () => {
    setText(1, 'typed');
    await drop('nginx.yaml', MAP);
    opened()!.undo!();
    expect([readContent('nginx.yaml'), readContent('nginx.yaml.bak')]).toEqual([
      'typed',
      undefined,
    ]);
  });
});

describe('a file that Kubarium writes', () => {
  const CODE = `1.${'jVRNc6MwDP0r-_'.repeat(9)}`;
  const SNAPSHOT = 'kubarium-2\n{"config":1}\n';
  let clusters: string[] = [];
  beforeEach(() => {
    clusters = [];
    const loadOpenShared = async () => ({
      openShared: async (code: string) => clusters.push(code) > 0,
      openSnapshot: async (bytes: Uint8Array) => void clusters.push(Buffer.from(bytes).toString()),
    });
    handIn({ loadOpenShared } as unknown as Parameters<typeof handIn>[0]);
  });

  it.each([
    ['run.kubarium', CODE, CODE],
    ['run', Buffer.from(`\uFEFF${CODE.replace(/.{76}/, '$&\r\n')}`, 'utf16le'), CODE],
    ['link', `https://example.org/?lang=en#run=${CODE}\n`, CODE],
    ['mail.eml', cp949(`한 <http://localhost/#run=${CODE}>`), CODE],
    ['cut.kubarium', '1.a', '1.a'],
    ['cluster', SNAPSHOT, SNAPSHOT],
    ['cluster.gz', gzipSync(SNAPSHOT), SNAPSHOT],
  ])('%s opens as a cluster', async (name, bytes, expected) => {
    expect(await drop(name, bytes)).toEqual([]);
    expect([clusters, allContents().size]).toEqual([[expected], 2]);
  });

  it.each([
    ['cluster.data', 'kubarium-data-1 0cce 5\n', 'data'],
    ['cluster.data.gz', gzipSync('kubarium-data-1 0cce 5\n'), 'data'],
    ['a.csv', '\uFEFFName,File,done,with help,open\r\n', 'classTable'],
    ['b.csv', '\uFEFF이름,파일,완료,도움\r\n', 'classTable'],
    ['why-a.csv', 'plugin,weight,worker-1', 'whyTable'],
    ['why-a.txt', 'plugin    weight  worker-1', 'whyTable'],
    ['kubarium-cluster.png', Uint8Array.of(0x89, 0x50, 0), 'picture'],
    ['link.txt', '?scenario=small#template=deployment&wait=1s', 'link'],
    ['cut.zip', zipSync({ a: new Uint8Array(99) }).slice(0, 40), 'zip'],
    ['bomb.zip', zipSync({ a: new Uint8Array(50_000_001) }, { level: 1 }), 'zipTooLarge'],
  ])('%s is named, and changes nothing', async (name, bytes, code) => {
    expect(await drop(name, bytes)).toMatchObject([{ code, params: { name } }]);
    expect([clusters, allContents().size]).toEqual([[], 2]);
  });

  it.each([
    ['README.md', `See https://example.org/#run=${CODE}`],
    ['VERSION', '1.2-beta'],
    ['pi', `3.${'14'.repeat(30)}`],
    ['chart.tgz', gzipSync('Chart.yaml')],
  ])('%s is not one', async (name, bytes) => {
    await drop(name, bytes);
    expect([clusters, allContents().has(name)]).toEqual([[], true]);
  });

  it('opens the link of a lesson', async () => {
    await drop('lesson.txt', 'https://example.org/#lesson=1.abc\n');
    expect(window.location.hash).toBe('#lesson=1.abc');
  });

  it('asks before a run among other files replaces them', async () => {
    const [refused] = await dropAll({ 'run.kubarium': CODE, 'a.yaml': MAP });
    expect([refused!.code, clusters, shown().name]).toEqual(['run', [], 'a.yaml']);
    refused!.open!();
    await new Promise(setImmediate);
    expect(clusters).toEqual([CODE]);
  });

  it('opens the zip of Download all with the same names and bytes', async () => {
    const contents = new Map([
      ['앱/a.yaml', MAP],
      ['compose.yaml', 'services: {a: {image: b}}'],
      ['/etc/a:b', ''],
      ['ks', '\udcfe\0'],
    ]);
    await drop('kubarium-files.zip', writeZip(contents, '', []).bytes);
    expect(new Map([...allContents()].slice(2))).toEqual(contents);
  });
});

/** Drops something, and returns the refusals with the files that the lessons get. */
async function dropForLessons(dropped: File | FileSystemEntry) {
  let files: readonly (readonly [string, string])[] = [];
  const loadOpenFiles = async () => (given: typeof files) => void (files = given);
  handIn({ loadOpenFiles } as unknown as Parameters<typeof handIn>[0]);
  await openDropped([dropped]);
  const { refused } = useFilesNotes.getState();
  await new Promise(setImmediate);
  return { refused, files };
}

function folder(name: string, entries: readonly object[]): FileSystemEntry {
  const createReader = (left = [...entries]) => ({
    readEntries: (ok: (batch: object[]) => void) => ok(left.splice(0, 100)),
  });
  return { name, isDirectory: true, createReader } as unknown as FileSystemEntry;
}

function entry(path: string, text: string): object {
  const file = (ok: (f: File) => void) => ok(new File([text], path));
  return { name: path, fullPath: `/${path}`, isFile: true, file };
}

it('opens the folder of 300 students with a subfolder each, and no other folder of that size', async () => {
  const of = (text: string) =>
    Array.from({ length: 300 }, (_, i) => folder(`${i}`, [entry(`c/${i}/p.json`, text)]));
  const students = of('{"format": "kubarium-progress-1"}');
  const { refused, files } = await dropForLessons(folder('c', [...students, entry('c/a.txt', '')]));
  expect(new Set(files.map(([name]) => name)).size).toBe(300);
  expect(refused).toEqual([{ code: 'onlyProgress', params: { name: 'c', others: 1 } }]);
  expect(await dropForLessons(folder('c', of('{}')))).toEqual({
    refused: [{ code: 'folder', params: { name: 'c', most: 100 } }],
    files: [],
  });
});

it.each(['chapter', 'Chapters'])(
  'opens a lecture with %s for chapters as a lecture',
  async (key) => {
    const text = `id: a\ntitle: A\n${key}:\n  - id: b\n    steps: []\n`;
    const { files } = await dropForLessons(new File([text], 'talk.yaml'));
    expect(files.map(([, content]) => isLecture(content))).toEqual([true]);
  },
);
