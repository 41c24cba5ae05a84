import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import { withHangulHint } from './hangulHint.ts';
import texts from './vi.en.json';

beforeAll(() => i18next.init({ lng: 'en', resources: { en: { vi: texts } } }));

it.each(['E492: Not an editor command: ㅈㅂ', 'E474: Invalid argument: sw=ㄴ'])(
  'adds the hint to %s',
  (message) => expect(withHangulHint(message)).toBe(`${message}\n${texts.hangul}`),
);

it.each([
  'E492: Not an editor command: wx',
  'E486: Pattern not found: 이름',
  '"메모.txt" 1L, 3B written',
])('leaves %s as it is', (message) => expect(withHangulHint(message)).toBe(message));
