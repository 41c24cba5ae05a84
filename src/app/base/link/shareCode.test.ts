import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { codeIn, codeInAddress } from './shareAddress.ts';
import type { SharedRun, ShareError } from './shareCode.ts';
import { decodeShare, decodeText, encodeShare } from './shareCode.ts';

const run: SharedRun = {
  format: 1,
  engine: '0123456789ab',
  scenario: 'default',
  seed: 7,
  commands: [
    { at: 5, seq: 2, step: 3, command: { do: 'fault', fault: { kind: 'stop', target: 'cp-1' } } },
    {
      at: 6,
      seq: 3,
      step: 4,
      command: { do: 'describeImage', image: 'a:1', description: 'exit=1' },
    },
  ],
  until: { at: 9_000_000, seq: 120, step: 99 },
  hash: 'a'.repeat(16),
  selected: 'Pod/default/우분투',
  file: { name: 'ubuntu.yaml', text: 'kind: Pod # 한글' },
};

function problem(code: string): Promise<string> {
  return decodeShare(code).then(
    () => 'none',
    (error: ShareError) => error.problem,
  );
}

describe('share codes', () => {
  it('say the whole run again', async () => {
    const code = await encodeShare(run);
    expect(code).toMatch(/^1\.[\w-]+$/);
    expect(await decodeShare(code)).toEqual(run);
  });
  it('are found in the address, a selection is not taken for one', () => {
    expect(codeInAddress('#run=1.abc')).toBe('1.abc');
    expect(codeInAddress('#Pod/default/run=1')).toBeUndefined();
  });
  it('distinguish a truncated, a foreign and an empty one', async () => {
    const code = await encodeShare(run);
    expect(await problem(code.slice(0, -9))).toBe('damaged');
    expect(await problem('1.%%%')).toBe('damaged');
    expect(await problem(`2${code.slice(1)}`)).toBe('format');
    expect(await problem(await encodeShare({} as SharedRun))).toBe('content');
    expect(await problem(await encodeShare({ ...run, seed: -1 }))).toBe('content');
    expect(await problem(await encodeShare({ ...run, version: 1 as never }))).toBe('content');
    for (const version of ['v1.99.0', 'v1.34.0', 'latest'])
      expect(await problem(await encodeShare({ ...run, version }))).toBe('version');
  });
  it('with commands that are none are refused', async () => {
    for (const command of [
      { do: 'eval' },
      { do: 'request', method: 'GET' },
      { do: 'open' },
      null,
    ]) {
      const commands = [{ at: 1, seq: 1, step: 1, command }] as never;
      expect(await problem(await encodeShare({ ...run, commands }))).toBe('content');
    }
  });
  it('open from whatever mail and files make of them', async () => {
    const code = await encodeShare(run);
    const wrapped = code.replace(/.{76}/g, '$&\r\n');
    const link = `https://example.org/?lang=en#run=${code}`;
    for (const text of [`\uFEFF${code}\n`, wrapped, `${code}. `, link, `<${link}>.`]) {
      expect(codeIn(text)).toBe(code);
    }
    expect(await problem(codeIn('\x89PNG\r\n\x1A'))).toBe('foreign');
  });
  it('of the first release open whole', async () => {
    const file = new URL('../../../../e2e/recordings/released/14ba4a1.json', import.meta.url);
    const { link } = JSON.parse(readFileSync(file, 'utf8')) as { link: string };
    const old = await decodeShare(codeIn(link));
    expect(old).toMatchObject({
      format: 1,
      scenario: 'default',
      seed: 11,
      hash: 'b548f9aa04874a1b',
    });
    expect(old.commands).toHaveLength(18);
  });
});

describe('a code of 1.3.0', () => {
  it('says which files its commands read', async () => {
    const { commands } = await decodeShare(String(releasedSample('1.3.0.kubarium')));
    expect(commands.flatMap(({ reads }) => reads ?? [])).toContainEqual({ name: 'shop.yaml' });
  });
  it('opens without a history', async () => {
    const shared = await decodeShare(String(releasedSample('1.3.0-files.kubarium')));
    expect(shared).toMatchObject({ commands: [], hash: '' });
    expect(shared.files).toContainEqual({ name: 'note.txt', text: '안녕\n' });
  });
  it('contains a whole course', async () => {
    const [, code] = String(releasedSample('1.3.0.course.link.txt')).trim().split('#course=');
    expect(await decodeText(code!)).toBe(String(releasedSample('1.3.0.course.yaml')));
  });
});

it('a code of 1.5.1 has the colors of its workloads', async () => {
  const { hues } = await decodeShare(String(releasedSample('1.5.1.kubarium')));
  expect(hues).toEqual({ 'default/front': 1, 'default/hungry': 2 });
});

it('a code of 1.4.1 joins a change of proxy mode to the example that came with it', async () => {
  const { commands } = await decodeShare(String(releasedSample('1.4.1.kubarium')));
  const others = commands.filter(({ command }) => command.do !== 'request');
  expect(others).not.toEqual([]);
  for (const { continues } of others) expect(continues).toBe(true);
});
