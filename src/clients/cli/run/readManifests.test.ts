import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { NEEDS_SYMBOLIC_LINKS } from '../../../tooling/testing/needsSymbolicLinks.ts';
import { cp949 } from '../../../tooling/testing/savedForms.ts';
import { readManifests } from './readManifests.ts';
import { main } from './run.ts';

// With a backslash in every path, as on Windows.
const root = fs.mkdtempSync(join(tmpdir(), sep === '/' ? 'kubarium\\run-' : 'kubarium-run-'));
afterAll(() => fs.rmSync(root, { recursive: true }));

const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';

function folderOf(files: Record<string, string | Buffer>): string {
  const folder = fs.mkdtempSync(join(root, 'k8s'));
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    fs.writeFileSync(join(folder, name), content);
  }
  return folder;
}

async function run(folder: string, ...flags: string[]): Promise<readonly [number, string]> {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    const code = await main([folder, '--for=20s', '--nodes=1', '--control-planes=1', ...flags]);
    const output = write.mock.calls.map(([text]) => String(text)).join('');
    // JSON doubles the backslashes of Windows.
    const inJson = JSON.stringify(folder + sep).slice(1, -1);
    return [code, output.replaceAll(inJson, '').replaceAll(folder + sep, '')];
  } finally {
    write.mockRestore();
  }
}

it('names what it skips, and reads subfolders with -R', NEEDS_SYMBOLIC_LINKS, async () => {
  const folder = folderOf({
    'app.yaml': MAP,
    'db/bad.yaml': 'kind: [',
    'BAD.YAML': 'kind: [',
    'empty.yaml': '# later\n',
    '._app.yaml': '\0\x05\x16\x07',
    '.git/a.yaml': 'kind: [',
  });
  fs.symlinkSync('user@host.1234', join(folder, '.#app.yaml'));
  fs.symlinkSync('.', join(folder, 'loop'));
  expect(await run(folder)).toEqual([
    0,
    `configmap/a created

Skipped (a lock or attribute file): .#app.yaml, ._app.yaml
Skipped (a hidden folder): .git
Skipped (not .yaml, .yml or .json): BAD.YAML
Skipped (a subfolder, which -R reads): db
Skipped (no objects): empty.yaml
Skipped (a link to a folder): loop

Objects accepted: 1 of 1. Workloads available after 20s: 0 of 0. Skipped: 7.
`,
  ]);
  expect(await run(folder, '-R')).toEqual([
    1,
    expect.stringContaining(`error parsing ${join('db', 'bad.yaml')}`),
  ]);
});

it('reads a manifest with comments in CP949', async () => {
  const { files } = await readManifests([folderOf({ 'a.yaml': cp949(`${MAP}# 한`) })]);
  expect(files.map(({ text }) => text)).toEqual([`${MAP}# \uFFFD\uFFFD`]);
});

it('does not skip a file in UTF-16 without a mark', async () => {
  const folder = folderOf({ 'a.json': Buffer.from('{"kind": "Pod"}', 'utf16le'), 'b.yaml': MAP });
  await expect(readManifests([folder])).rejects.toThrow('a.json:1: UTF-16 without a byte order');
});

it('refuses a value in another encoding, and a folder of only folders', async () => {
  const folder = folderOf({ 'a/a.yaml': cp949(`${MAP}data: {k: 한}`), 'b/b.yaml': MAP });
  await expect(readManifests([folder])).rejects.toThrow('Skipped (a subfolder, which -R reads)');
  await expect(readManifests([join(folder, 'a')])).rejects.toThrow('a.yaml:4: not a text');
});

it('suggests the folder for a wildcard that no shell has expanded', async () => {
  const folder = join(folderOf({ 'my shop/a.yaml': MAP }), 'my shop');
  const read = (...names: string[]) => readManifests([join(folder, ...names)]);
  await expect(read('*.yaml')).rejects.toThrow(`run: kubarium run "${folder}"`);
  await expect(read('app-*', '?.yaml')).rejects.toThrow(`run: kubarium run -R "${folder}"`);
  await expect(read('b.yaml')).rejects.toThrow(/no such file or folder$/);
});

it('refuses a broken link to a manifest', NEEDS_SYMBOLIC_LINKS, async () => {
  const folder = folderOf({ 'b.yaml': MAP });
  fs.symlinkSync('nowhere', join(folder, 'c.yaml'));
  await expect(readManifests([folder])).rejects.toThrow('c.yaml: no such file');
});

it('prints no control character of a manifest or of its name', async () => {
  const spec = String.raw`spec: {containers: [{name: c, image: "a\e[2Jb\r\x9b2J\b"}]}`;
  // Windows allows no Escape in a file's name, but this control character.
  const folder = folderOf({ 'a.yaml': MAP.replace('ConfigMap', 'Pod') + spec, '\x9b2J': '' });
  const [[code, text], [, json]] = [await run(folder), await run(folder, '-o', 'json')];
  expect([code, text]).toEqual([1, expect.stringMatching(/FAIL.*Skipped.*\\u009b2J/s)]);
  expect((text + json).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  expect(JSON.parse(json)).toMatchObject({ skipped: [{ file: '\x9b2J' }] });
});

it('skips the files of other tools in a folder, but not when they are named', async () => {
  const folder = folderOf({
    'app.yaml': MAP,
    'chart/Chart.yaml': 'apiVersion: v2',
    'chart/templates/a.yaml': MAP,
    'compose.yaml': cp949('services:\n  web: {image: 한}'),
    'kind.yaml': 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4',
  });
  expect(await run(folder, '-R')).toEqual([0, expect.stringMatching(/1 of 1.* Skipped: 4/)]);
  expect((await readManifests([join(folder, 'kind.yaml')])).skipped).toEqual([]);
});
