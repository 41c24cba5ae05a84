import 'fake-indexeddb/auto';
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate/browser';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { MAX_FILES } from '../../../../engine/shell/fileNames.ts';
import { fromBytes } from '../../../../engine/go/bytes.ts';
import { bootDriver } from '../../../../clients/library/bootDriver.ts';
import { createShell } from '../../../../clients/library/createShell.ts';
import { runLine } from '../../../../clients/terminal/runLine.ts';
import { isLecture } from '../../../../course/lessons/lecture/isLecture.ts';
import type { Problem } from '../../../../course/lessons/readDocument.ts';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { cp949, savedForms } from '../../../../tooling/testing/savedForms.ts';
import { eraseFromTrash, listTrash } from '../../../base/documents/documents.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { handIn } from '../../../base/session/handedIn.ts';
import {
  activeFile,
  FIRST_FILES,
  markConverted,
  restoreFiles,
  setText,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { saveVisitWith, useVisit } from '../../../base/stores/visitStore.ts';
import { scripted } from '../../../base/stores/workStore.ts';
import { EDITOR_FILES } from '../../terminal/editorFiles.ts';
import { allContents, readContent } from './fileContents.ts';
import { closeFilesNotes, closeNotesForApply, useFilesNotes } from '../files/filesNotes.ts';
import { createFile, renamePath } from '../files/nameFiles.ts';
import { deletePath, showFile } from './putFiles.ts';
import { changeText } from '../change/changeManifest.ts';
import { invalidLine } from '../text/invalidLine.ts';
import { convertFile, readingsOf } from './convertFile.ts';
import { writeZip } from '../files/writeZip.ts';
import { openDropped } from './openDropped.ts';

vi.stubGlobal('window', Object.assign(new EventTarget(), { location: {} }));
pageClock.inject(new HandClock());

const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: 한}\n';
const shell = createShell(bootDriver({ nodes: 1, controlPlanes: 1 }), EDITOR_FILES);

/** Returns the contents of the entries in the trash, in no particular order. */
async function trash() {
  await new Promise(setImmediate);
  const entries = await listTrash();
  return new Set(
    entries.map(({ files }) => Object.fromEntries(files.map((f) => [f.name, f.content]))),
  );
}

beforeEach(async () => {
  handIn({ isBlock: false } as Parameters<typeof handIn>[0]);
  saveVisitWith(async () => true);
  await eraseFromTrash((await listTrash()).map(({ id }) => id));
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

it('opens a tab for a file that a command writes, and none for a whole folder', async () => {
  await run('helm create web; cp -r web twin');
  await run('helm pull oci://registry-1.docker.io/bitnamicharts/nginx --untar');
  for (const folder of ['web', 'twin', 'nginx'])
    expect(readContent(`${folder}/Chart.yaml`)).toBeDefined();
  expect(useEditor.getState().files.filter(({ isClosed }) => !isClosed)).toEqual(FIRST_FILES);
  expect(shown().id).toBe(1);
  await run('echo "a: b" > web/more.yaml');
  expect(shown().name).toBe('web/more.yaml');
});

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

it('keeps comments in CP949, which kubectl accepts with -f and refuses in a kustomization', async () => {
  const text = `# 한\n${MAP.replace('한', 'v')}`;
  expect(await dropAll({ 'old.yaml': cp949(text) })).toEqual([]);
  expect(invalidLine(shown())).toBe(1);
  expect(await run('wc -c < old.yaml')).toBe(`${cp949(text).length}\n`);
  expect(await run('k create --dry-run=client -o name -f old.yaml -f - < old.yaml')).toBe(
    'configmap/a\nconfigmap/a\n',
  );
  expect(await run('echo "resources: [old.yaml]" > kustomization.yaml; k kustomize')).toContain(
    'old.yaml:1: not a text',
  );
});

describe('a file that is not UTF-8', () => {
  const COMMENTED = '# 한\nreplicas: 1 # 한한\n';
  const bytesOf = (text: string): string => fromBytes(cp949(text));
  const offered = () => readingsOf('a.yaml', readContent('a.yaml')!);

  it.each([COMMENTED, MAP])('is reopened as CP949, and Undo restores it (%#)', async (text) => {
    await drop('a.yaml', cp949(text));
    const [korean] = offered();
    expect(korean).toEqual({ encoding: 'euc-kr', text });
    convertFile('a.yaml', korean!.text);
    expect([shown().text, await run('cat a.yaml'), invalidLine(shown())]).toEqual([text, text, 0]);
    expect([useFilesNotes.getState().refused, offered()]).toEqual([undefined, []]);
    expect(await trash()).toEqual(new Set([{ 'a.yaml': bytesOf(text) }]));
    opened()!.undo!();
    expect(readContent('a.yaml')).toBe(bytesOf(text));
  });

  it('is offered as Latin-1 if it is not CP949', async () => {
    await drop('a.yaml', Buffer.from('a: caf\xe9\n', 'latin1'));
    expect(offered()).toEqual([
      { encoding: 'windows-1252', text: 'a: café\n' },
      { encoding: 'utf-8', text: 'a: caf\uFFFD\n' },
    ]);
  });

  it('is named as UTF-16 without a mark by kubectl and by the file list', async () => {
    const refused = await drop('a.yaml', Buffer.from(MAP, 'utf16le'));
    expect(refused).toEqual([{ code: 'utf16', params: { name: 'a.yaml', line: 1 } }]);
    expect(await run('k apply -f a.yaml')).toContain('a.yaml:1: UTF-16 without a byte order mark');
    closeFilesNotes();
    showFile('a.yaml');
    expect(useFilesNotes.getState().refused).toEqual(refused);
    expect(offered()).toContainEqual({ encoding: 'utf-16le', text: MAP });
  });

  it('keeps its bytes through a fix, and in the trash if the fix removes a comment', async () => {
    await drop('a.yaml', cp949(COMMENTED));
    changeText(shown(), shown().text.replace('1', '2'));
    const fixed = bytesOf(COMMENTED.replace('1', '2'));
    expect(readContent('a.yaml')).toBe(fixed);
    changeText(shown(), 'replicas: 3\n');
    expect(opened()).toMatchObject({ isConverted: true, replaced: ['a.yaml'] });
    expect(await trash()).toEqual(new Set([{ 'a.yaml': fixed }]));
  });

  it('keeps the comments that an earlier release has decoded', () => {
    const file = { id: 1, name: 'a.yaml', text: COMMENTED, content: bytesOf(COMMENTED) };
    restoreFiles({ files: [file], active: 1 });
    expect(offered().map(({ text }) => text)).toEqual([COMMENTED, COMMENTED]);
    changeText(file, `${COMMENTED}a: b`);
    expect(readContent('a.yaml')).toBe(`${COMMENTED}a: b`);
  });

  it('is not opened as a lesson', async () => {
    expect(await drop('a.yaml', cp949('id: a\ntitle: 한\ntasks: []'))).toEqual([
      { code: 'encoding', params: { name: 'a.yaml', line: 2 } },
    ]);
  });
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
    expect(await trash()).toEqual(new Set([{ 'a.txt': 'typed' }]));
    await dropAll({ 'a.txt': 'three', 'b.txt': 'added' });
    for (const { id, name } of useEditor.getState().files.slice(2)) setText(id, `typed in ${name}`);
    opened()!.undo!();
    expect(Object.fromEntries([...allContents()].slice(2))).toEqual({
      'a.txt': 'two',
      'b.txt': 'typed in b.txt',
    });
    expect(await trash()).toEqual(new Set([{ 'a.txt': 'typed' }, { 'a.txt': 'typed in a.txt' }]));
  });

  it.each([true, false])(
    'drops the copy after Undo only if the files were stored: %s',
    async (isStored) => {
      saveVisitWith(async () => isStored);
      setText(1, 'typed');
      await drop('nginx.yaml', MAP);
      opened()!.undo!();
      expect([readContent('nginx.yaml'), (await trash()).size]).toEqual([
        'typed',
        isStored ? 0 : 1,
      ]);
    },
  );

  it('keeps both if they come in one drop', async () => {
    await dropAll({ 'a.zip': zipOf({ 'x.txt': 'one' }), 'b.zip': zipOf({ 'x.txt': 'two' }) });
    expect([readContent('x.txt'), readContent('x-2.txt')]).toEqual(['one', 'two']);
  });

  it('is kept when a command overwrites it, unless commands wrote all of it', async () => {
    setText(1, 'typed\n');
    await run('echo more >> nginx.yaml; for i in 1 2 3; do echo $i > nginx.yaml; done');
    expect(await trash()).toEqual(new Set([{ 'nginx.yaml': 'typed\nmore\n' }]));
  });

  it("is kept when a lesson overwrites the user's edit", async () => {
    const provide = (text: string) => scripted(() => EDITOR_FILES.write('lesson/a.yaml', text));
    provide('first');
    provide('second');
    setText(shown().id, 'typed');
    provide('first');
    expect(await trash()).toEqual(new Set([{ 'lesson/a.yaml': 'typed' }]));
  });
});

function zipOf(files: Readonly<Record<string, string>>): Uint8Array {
  return zipSync(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])),
  );
}

describe('deleting and naming', () => {
  const APP = { 'app/a.yaml': MAP, 'app/deep/key': '\0' };
  beforeEach(async () => void (await drop('a.zip', zipOf({ ...APP, 'apple.txt': 'stays' }))));

  it('moves a folder to the trash as one entry, and Undo brings it back', async () => {
    const before = allContents();
    const undo = deletePath('app/');
    expect([...allContents().keys()].slice(2)).toEqual(['apple.txt']);
    expect(await trash()).toEqual(new Set([APP]));
    undo();
    expect([allContents(), shown().name]).toEqual([before, 'app/a.yaml']);
  });

  it('keeps what rm removes, and not what mv moves', async () => {
    expect(await run('mv app moved; mv moved app; mv apple.txt pear.txt')).toBe('');
    expect(await run('rm -r app')).toBe('');
    expect(await trash()).toEqual(new Set([APP]));
  });

  it('renames a folder with all of its files', () => {
    expect(renamePath('app/', ' 실습\\web'.normalize('NFD'))).toEqual({ path: '실습/web/' });
    expect([shown().name, readContent('실습/web/deep/key'), readContent('apple.txt')]).toEqual([
      '실습/web/a.yaml',
      '\0',
      'stays',
    ]);
  });

  it.each([
    [' ', 'empty'],
    ['a/', 'empty'],
    ['../a', 'invalid'],
    ['/a', 'invalid'],
    ['a\tb', 'invalid'],
    ['a'.repeat(256), 'long'],
    ['app', 'taken'],
    ['app/deep/key', 'taken'],
    ['apple.txt/a', 'notFolder'],
  ])('rejects name %#', (name, problem) => {
    const before = allContents();
    expect([createFile(name), renamePath('nginx.yaml', name)]).toEqual([{ problem }, { problem }]);
    expect(allContents()).toEqual(before);
  });
});

describe('names from other systems', () => {
  it('has the folders of a zip from PowerShell', async () => {
    await drop(
      'a.zip',
      zipOf({
        'app\\overlays\\': '',
        'app\\.git\\HEAD': 'ref',
        'app\\overlays\\prod\\a.yaml': MAP,
        'app\\overlays\\prod\\kustomization.yaml': 'resources: [a.yaml]',
      }),
    );
    expect(await run('k kustomize app/overlays/prod')).toContain('kind: ConfigMap');
    expect(useFilesNotes.getState().omitted).toEqual([{ name: 'app/.git/', reason: 'tooling' }]);
  });

  it.each(['NFC', 'NFD'])('finds the Hangul of macOS when it is typed in %s', async (form) => {
    await dropAll({
      'a.zip': zipOf({ ['실습/설정'.normalize('NFD')]: 'a\n' }),
      ['한글'.normalize('NFD')]: 'b\n',
    });
    expect(await run('cat 한글 >> 실습/설정; cat 실습/설정; ls 실습'.normalize(form))).toBe(
      'a\nb\n설정\n',
    );
  });
});

describe('a course repository', () => {
  const names = (count: number) => Array.from({ length: count }, (_, i) => `c/${i % 40}/${i}.yaml`);
  const picked = (path: string, text = MAP) =>
    Object.assign(new File([text], path), { webkitRelativePath: path });
  const WAYS = {
    zip: (paths: string[]) =>
      drop('c.zip', zipOf(Object.fromEntries(paths.map((path) => [path, MAP])))),
    drop: (paths: string[]) =>
      openDropped([
        folder(
          'c',
          paths.map((path) => entry(path, MAP)),
        ),
      ]),
    dialog: (paths: string[]) => openDropped(paths.map((path) => picked(path))),
    files: (paths: string[]) => openDropped(paths.map((path) => new File([MAP], path))),
  };

  it.each(Object.entries(WAYS))('opens up to the limit with one tab, by %s', async (_, open) => {
    await open(names(MAX_FILES + 1));
    expect(useFilesNotes.getState().refused).toMatchObject([{ params: { most: MAX_FILES } }]);
    expect(allContents().size).toBe(2);
    await open(names(MAX_FILES));
    expect(allContents().size).toBe(MAX_FILES);
    expect(useEditor.getState().files.filter((file) => !file.isClosed)).toHaveLength(1);
    expect(await drop('more.yaml', MAP)).toMatchObject([{ code: 'full' }]);
  });

  it('comes back from Download all, and from the trash after rm -r', async () => {
    const contents = new Map(names(MAX_FILES).map((name) => [name, MAP]));
    expect(await drop('all.zip', writeZip(contents, '', []).bytes)).toEqual([]);
    expect(await run('find c -type f | wc -l; rm -r c')).toBe(`${MAX_FILES}\n`);
    const examples = Object.fromEntries(FIRST_FILES.map(({ name, text }) => [name, text]));
    expect(await trash()).toEqual(new Set([Object.fromEntries(contents), examples]));
  });

  it('builds a project with the Maven wrapper', async () => {
    await openDropped([
      picked(
        's/Dockerfile',
        'FROM maven\nCOPY .mvn .mvn\nCOPY mvnw pom.xml ./\nRUN ./mvnw package',
      ),
      picked('s/.mvn/wrapper/maven-wrapper.properties'),
      picked('s/mvnw', '#!/bin/sh\n'),
      picked('s/pom.xml'),
    ]);
    expect(await run('docker build s')).toContain('Successfully built');
    expect(await run("echo '#!/bin/sh' > typed; ./typed")).toContain('Permission denied');
  });

  it('names what it skips, and does not count hidden folders', async () => {
    const half = 'x'.repeat(5_000_001);
    const files = {
      'a.yaml': MAP,
      'a.pdf': half,
      'b.png': half,
      'dump.sql': half + half,
      key: '\0',
    };
    await openDropped([
      ...names(MAX_FILES).map((name) => picked(`c/.git/${name}`)),
      ...Object.entries(files).map(([name, text]) => picked(`c/${name}`, text)),
    ]);
    const { omitted, refused } = useFilesNotes.getState();
    expect(omitted!.map(({ name, reason }) => `${name} ${reason}`)).toEqual([
      'c/.git/ tooling',
      'c/a.pdf media',
      'c/b.png media',
      'c/dump.sql tooLarge',
      'c/key binary',
    ]);
    expect([refused, shown().name]).toEqual([undefined, 'c/a.yaml']);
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
    [
      'bomb.zip',
      zipSync(
        Object.fromEntries([1, 2, 3, 4, 5, 6].map((name) => [name, new Uint8Array(8_333_334)])),
        { level: 1 },
      ),
      'zipTooLarge',
    ],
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

  it('hands a backup to Saved work', async () => {
    expect(await drop('backup.gz', gzipSync('kubarium-backup-1\n'))).toEqual([]);
    expect([useVisit.getState().backup, allContents().size]).toEqual([expect.any(File), 2]);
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
  let unread: readonly Problem[] | undefined;
  const loadOpenFiles = async () => (given: typeof files, others: typeof unread) =>
    void ([files, unread] = [given, others]);
  handIn({ loadOpenFiles } as unknown as Parameters<typeof handIn>[0]);
  await openDropped([dropped]);
  const { refused } = useFilesNotes.getState();
  await new Promise(setImmediate);
  return { refused, files, unread };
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

it('opens the folder of 300 students with a subfolder each, and names the file that is none of theirs', async () => {
  const of = (text: string) =>
    Array.from({ length: 300 }, (_, i) => folder(`${i}`, [entry(`c/${i}/p.json`, text)]));
  const students = of('{"format": "kubarium-progress-1"}');
  const dropped = folder('c', [...students, entry('c/a.txt', '')]);
  const { refused, files, unread } = await dropForLessons(dropped);
  expect(new Set(files.map(([name]) => name)).size).toBe(300);
  expect([refused, readContent('c/a.txt')]).toEqual([undefined, undefined]);
  expect(unread).toMatchObject([{ file: 'c/a.txt', code: 'noHandIn' }]);
});

it.each(['chapter', 'Chapters'])(
  'opens a lecture with %s for chapters as a lecture',
  async (key) => {
    const text = `id: a\ntitle: A\n${key}:\n  - id: b\n    steps: []\n`;
    const { files } = await dropForLessons(new File([text], 'talk.yaml'));
    expect(files.map(([, content]) => isLecture(content))).toEqual([true]);
  },
);
