import fc from 'fast-check';
import { expect, it } from 'vitest';
import { josa } from './josa.ts';
import { literal, parseMarkup, plainText } from './markup.ts';

function tagged(text: string): string {
  return parseMarkup(text)
    .map(({ isBold, spans }) => {
      const inner = spans.map((s) => (s.isCode ? `<c>${s.text}</c>` : s.text)).join('');
      return isBold ? `<b>${inner}</b>` : inner;
    })
    .join('');
}

it.each([
  ['**Use `*/5 * * * *`** and name it web10', '<b>Use <c>*/5 * * * *</c></b> and name it web10'],
  ['**Scale 2*3** replicas of web10', '<b>Scale 2*3</b> replicas of web10'],
  ['`ls **/a` and `**`', '<c>ls **/a</c> and <c>**</c>'],
  ['**`web`**을 **둘**로', '<b><c>web</c></b>을 <b>둘</b>로'],
  ['**a **b** c', '**a <b>b</b> c'],
  ['***a***', '<b>*a*</b>'],
])('reads the markup of %s', (text, shown) => {
  expect(tagged(text)).toBe(shown);
});

it.each([
  '`kubectl get pods',
  '**web10',
  '**/*.yaml and **/*.json',
  '2 ** 3 ** 4',
  'pw ********',
  '``a``',
])('leaves %s as it is', (text) => {
  expect(tagged(text)).toBe(text);
});

it('loses nothing but marks, and nothing of a value', () => {
  const texts = fc.string({ unit: fc.constantFrom('*', '**', '`', ' ', 'a', '\n', '한') });
  fc.assert(
    fc.property(texts, (text) => {
      expect(plainText(text).replace(/[*`]/g, '')).toBe(text.replace(/[*`]/g, ''));
      const value = literal(`${text}x`);
      expect(tagged(`${value} **a${value}** \`${value}\``)).toBe(
        `${text}x <b>a${text}x</b> <c>${text}x</c>`,
      );
    }),
  );
});

it.each([
  ...[0x61c, 0x200e, 0x200f, 0x202a, 0x202b, 0x202c, 0x202d, 0x202e, 0x2066, 0x2067, 0x2068, 0x2069]
    .concat(0x7f, 0x85, 0x2028, 0x2029)
    .map((code) => [`\\u${code.toString(16).padStart(4, '0')}`, String.fromCodePoint(code)]),
  ['^@', '\0'],
  ['^[', '\x1b'],
  ['^M', '\r'],
])('spells out the control character %s', (spelled, character) => {
  expect(tagged(`**a${character}** \`${character}\` ${character}`)).toBe(
    `<b>a${spelled}</b> <c>${spelled}</c> ${spelled}`,
  );
});

it('keeps lines, tabs, right-to-left letters and joined emoji', () => {
  const text = 'a\n\tשלום 👩\u200d💻';
  expect(plainText(text)).toBe(text);
});

it('takes only Korean particles for a choice of particles', () => {
  expect(josa('keys [app.kubernetes.io/name] web[이/가]')).toBe(
    'keys [app.kubernetes.io/name] web이',
  );
});
