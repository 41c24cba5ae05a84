import { Prng } from '../../engine/sim/Prng.ts';

/** Returns the lines from the changed one on, or nothing if the slip cannot happen there. */
type Slip = (lines: readonly string[], random: Prng) => readonly string[] | undefined;

const indent = (line: string): number => line.search(/\S|$/);
const move = (line: string, by: number): string =>
  ' '.repeat(Math.max(0, indent(line) + by)) + line.trimStart();
const pick = <T>(all: readonly T[], random: Prng): T => all[random.int(all.length)]!;
const blockSize = (lines: readonly string[]): number =>
  lines.findIndex((line, i) => i > 0 && indent(line) <= indent(lines[0]!));
const moveFirst = (lines: readonly string[], count: number, by: number) =>
  lines.map((line, i) => (i < count ? move(line, by) : line));

function inLine(pattern: RegExp, change: (found: string, random: Prng) => string): Slip {
  return ([line, ...rest], random) => [
    line!.replace(pattern, (found) => change(found, random)),
    ...rest,
  ];
}

function mistype(word: string, random: Prng): string {
  const at = random.int(word.length - 1);
  const [a, b] = [word[at]!, word[at + 1]!];
  return word.slice(0, at) + pick([b, b + a, a + a + b, `e${b}`], random) + word.slice(at + 2);
}

const JAMO = 'ㅁㅠㅊㅇㄷㄹㅎㅗㅑㅓㅏㅣㅡㅜㅐㅔㅂㄱㄴㅅㅕㅍㅈㅌㅛㅋ';
const SHIFTED: Readonly<Record<string, string>> = {
  Q: 'ㅃ',
  W: 'ㅉ',
  E: 'ㄸ',
  R: 'ㄲ',
  T: 'ㅆ',
  O: 'ㅒ',
  P: 'ㅖ',
};

/** Types a word on a Korean keyboard, which joins a consonant and a vowel to a syllable. */
const inHangul = (word: string): string =>
  word
    .replace(/[a-z]/gi, (key) => SHIFTED[key] ?? JAMO[key.toLowerCase().charCodeAt(0) - 97]!)
    .replace(/[ㄱ-ㅎ][ㅏ-ㅣ]/g, (pair) => pair.normalize('NFKC'));

const otherCase = (word: string): string =>
  /[A-Z]/.test(word) ? word.toLowerCase() : word[0]!.toUpperCase() + word.slice(1);
const KEY = /(?<=^[ -]*)\w{3,}(?=:)/;
const DISTANCES = [-4, -2, -2, -1, 1, 2, 2, 4];

/** The mistakes that people make when they type a manifest. */
export const SLIPS: Readonly<Record<string, Slip>> = {
  'line indentation': (lines, random) => moveFirst(lines, 1, pick(DISTANCES, random)),
  'block indentation': (lines, random) => {
    const [size, by] = [blockSize(lines), pick(DISTANCES, random)];
    return size > 1 && indent(lines[0]!) + by >= 0 ? moveFirst(lines, size, by) : undefined;
  },
  'missing dash': inLine(/(?<=^ *)- /, (_, random) => pick(['', '  '], random)),
  'extra dash': inLine(/(?<=^ *) {2}(?=\w)/, (_, random) => pick(['- ', '  - '], random)),
  'doubled dash': inLine(/(?<=^ *)- /, () => '- - '),
  'flat item': (lines) => {
    const size = blockSize([move(lines[0]!, 2), ...lines.slice(1)]);
    const isNested = /^ *- \w+:$/.test(lines[0]!) && size > 1;
    return isNested ? [lines[0]!, ...moveFirst(lines.slice(1), size - 1, -2)] : undefined;
  },
  colon: inLine(/:(?= |$)/, (_, random) => pick(['', '', ';', ' ='], random)),
  space: inLine(/(?<=^ *-|:) (?=\S)/, () => ''),
  quote: (lines, random) =>
    pick(
      [
        inLine(/["'](?=[^"']*$)/, () => ''),
        inLine(/["'](?:\d+|true|false)["']/, (found) => found.slice(1, -1)),
        inLine(/(?<=: )\d+$/, (found) => `"${found}"`),
      ],
      random,
    )(lines, random),
  separator: ([line, ...rest], random) =>
    line === '---' ? [...pick([[], [], ['--'], ['----'], ['  ---']], random), ...rest] : undefined,
  'key spelling': inLine(KEY, mistype),
  'key case': inLine(KEY, otherCase),
  'enum value': inLine(/(?<=: \[?)[A-Z][A-Za-z]{2,}(?=\]?$)/, (word, random) =>
    pick([otherCase, mistype], random)(word, random),
  ),
  wrapper: (lines) => {
    const line = lines[0]!;
    if (/^ *(?:matchLabels|spec|metadata|resources|valueFrom|http|service):$/.test(line))
      return moveFirst(lines, blockSize(lines), -2).slice(1);
    return line.startsWith('    app: ')
      ? ['    matchLabels:', ...moveFirst(lines, 1, 2)]
      : undefined;
  },
  unit: inLine(/(?<=\d)[MG]i\b/, (unit, random) =>
    pick(
      [`${unit[0]}B`, `${unit[0]!.toLowerCase()}b`, unit.toLowerCase(), `${unit}B`, ` ${unit}`],
      random,
    ),
  ),
  'Korean keyboard': (lines, random) =>
    inLine(pick([KEY, /(?<=: )[A-Za-z][a-z-]+$/], random), inHangul)(lines, random),
};

/** One slip in a manifest. Its line counts from the end, which the slips above it do not move. */
export interface Seeded {
  readonly kind: string;
  readonly fromEnd: number;
  readonly seed: number;
}

/** Returns a manifest with slips, or undefined if one of them cannot happen at its line. */
export function withSlips(correct: string, slips: readonly Seeded[]): string | undefined {
  let text = correct;
  for (const { kind, fromEnd, seed } of slips.toSorted((a, b) => b.fromEnd - a.fromEnd)) {
    const lines = text.split('\n');
    const own = lines.slice(-fromEnd);
    const rest = /^\s*(?:#|$)/.test(own[0]!) ? undefined : SLIPS[kind]!(own, new Prng(seed));
    const next = rest && [...lines.slice(0, -fromEnd), ...rest].join('\n');
    if (next === undefined || next === text) return undefined;
    text = next;
  }
  return text;
}
