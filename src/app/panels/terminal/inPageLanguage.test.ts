import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import { filesBelow } from '../../../tooling/build/filesBelow.ts';
import { DownloadError } from '../../../clients/download/DownloadError.ts';
import { copyHints } from '../../../clients/kubectl/manifest/copyHints.ts';
import { inPageLanguage } from './inPageLanguage.ts';
import ENGLISH from './shellHints.en.json';
import KOREAN from './shellHints.ko.json';

const SRC = join(import.meta.dirname, '../../..');

const sources = [
  'clients/terminal',
  'clients/kubectl',
  'clients/compose',
  'engine/api',
  'engine/network/client/tools',
  'engine/runtime/build',
  'clients/download',
  'app/base/download',
  'app/panels/terminal',
]
  .flatMap((folder) =>
    filesBelow(join(SRC, folder))
      .filter((name) => /(?<!\.test)\.ts$/.test(name))
      .map((name) => readFileSync(join(SRC, folder, name), 'utf8')),
  )
  .join('\n');

const shown = (text: string, by: 'out' | 'err' = 'err'): string =>
  inPageLanguage({ id: 0, by, text, prompt: '' });

beforeAll(() =>
  i18next.init({
    lng: 'ko',
    keySeparator: false,
    interpolation: { escapeValue: false },
    resources: { ko: { shellHints: KOREAN } },
  }),
);

it('translates hints with their values, and leaves the output of programs', () => {
  expect(
    shown('curl: no\nhint: check the --endpoints flag. etcd is listening on https://a:1\n'),
  ).toBe('curl: no\n힌트: etcd는 https://a:1에서 리슨합니다. --endpoints 옵션을 확인하세요\n');
  expect(shown('hint: check the --endpoints flag. etcd is listening on a\n', 'out')).toBe(
    'hint: check the --endpoints flag. etcd is listening on a\n',
  );
  expect(shown(copyHints('a: {{ b }}', 'x.yaml').join(''))).toContain('x.yaml 1행: {{ … }} 부분');
  expect(sources).toContain(ENGLISH.help);
  expect(shown(ENGLISH.help, 'out')).toBe(KOREAN.help);
  expect(sources).toContain(ENGLISH.imageHelp);
  expect(shown(ENGLISH.imageHelp, 'out')).toBe(KOREAN.imageHelp);
});

it.each([
  'elsewhere',
  'off',
  'declined',
  'node',
  'missing',
  'refused',
  'busy',
  'redirect',
  'network',
  'large',
  'slow',
] as const)('translates why a download failed, after the words of the program: %s', (reason) => {
  const { message } = new DownloadError({ reason, host: 'h', path: '/p', status: 403 });
  expect(shown(`curl: ${message}`)).toMatch(/^curl: h?[^a-z]*[가-힣]/);
});

it('has a text for every hint that the programs write', () => {
  const written = [...sources.matchAll(/(?:['`]|^)((?:hint|note): .+?)(?:\\n|$)/gm)]
    .map(([, line]) => line!.replaceAll(/\$\{[^}]*\}/g, 'X'))
    // These consist of other texts, which the next test finds.
    .filter(
      (line) =>
        !/^hint: (?:X(?:\. X|, line X: X)?$|')|^note: (?:'|X$)|To convert it, X$/.test(line),
    );
  expect(written.length).toBeGreaterThan(20);
  expect(written.filter((line) => shown(line) === line)).toEqual([]);
});

it.each(Object.entries(ENGLISH).filter(([key]) => key !== 'help' && key !== 'imageHelp'))(
  'matches %s with its own pattern, and keeps every value in Korean',
  (key, english) => {
    const filled = (text: string) => text.replaceAll(/\{\{(\w+)\}\}/g, '<$1>');
    const korean = shown(filled(english));
    expect(korean).toBe(filled(KOREAN[key as keyof typeof KOREAN]));
    expect(new Set(korean.match(/<\w+>/g))).toEqual(new Set(filled(english).match(/<\w+>/g)));
  },
);

it('has no text that the programs no longer write', () => {
  const pieces = Object.values(ENGLISH).flatMap((text) =>
    text.split(/\{\{\w+\}\}|^(?:hint|note): |[;:.,] (?:or )?|[()]/).map((piece) => piece.trim()),
  );
  expect(pieces.filter((piece) => !sources.includes(piece))).toEqual([]);
});
