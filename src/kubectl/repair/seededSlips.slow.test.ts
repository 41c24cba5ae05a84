import { expect, it } from 'vitest';
import { Prng } from '../../engine/sim/Prng.ts';
import { equalJson } from '../../go/json/jsonValue.ts';
import { createCluster } from '../../library/library.ts';
import { sweep } from '../../testing/sweep.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { findMistakes } from './findMistakes.ts';
import { repairedText } from './repairedText.ts';

const TEMPLATES = Object.values(
  import.meta.glob<string>('../../scenarios/templates/*.yaml', {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
);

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

const otherCase = (word: string): string =>
  /[A-Z]/.test(word) ? word.toLowerCase() : word[0]!.toUpperCase() + word.slice(1);
const KEY = /(?<=^[ -]*)\w{3,}(?=:)/;
const DISTANCES = [-4, -2, -2, -1, 1, 2, 2, 4];

const SLIPS: Readonly<Record<string, Slip>> = {
  'line indentation': (lines, random) => moveFirst(lines, 1, pick(DISTANCES, random)),
  'block indentation': (lines, random) => {
    const [size, by] = [blockSize(lines), pick(DISTANCES, random)];
    return size > 1 && indent(lines[0]!) + by >= 0 ? moveFirst(lines, size, by) : undefined;
  },
  'missing dash': inLine(/(?<=^ *)- /, (_, random) => pick(['', '  '], random)),
  'extra dash': inLine(/(?<=^ *) {2}(?=\w)/, (_, random) => pick(['- ', '  - '], random)),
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
};

function slipIn(manifests: readonly string[], slip: Slip, random: Prng) {
  for (;;) {
    const correct = pick(manifests, random);
    const lines = correct.split('\n');
    const at = random.int(lines.length);
    const rest = /^\s*(?:#|$)/.test(lines[at]!) ? undefined : slip(lines.slice(at), random);
    const text = rest && [...lines.slice(0, at), ...rest].join('\n');
    if (text && text !== correct) return { correct, text, line: at + 1 };
  }
}

const objects = (text: string) => readManifest(text).map(({ value }) => value);

it('[KC91] marks and repairs seeded slips that the API server rejects', async () => {
  const cluster = await createCluster({ seed: 1 });
  const isAccepted = async (text: string): Promise<boolean> =>
    (await cluster.kubectl(`kubectl apply --dry-run=server -f - <<'END'\n${text}\nEND`))
      .exitCode === 0;
  const manifests: string[] = [];
  for (const text of TEMPLATES) if (await isAccepted(text)) manifests.push(text);
  expect(manifests.length).toBeGreaterThan(25);
  const random = new Prng(1);
  const kinds = Object.keys(SLIPS);
  const counts = Object.fromEntries(
    [...kinds, 'all'].map((kind) => [kind, { invalid: 0, marked: 0, repaired: 0, wrong: 0 }]),
  );
  for (let i = 0; i < sweep(500, 78); i++) {
    const kind = kinds[i % kinds.length]!;
    const { correct, text, line } = slipIn(manifests, SLIPS[kind]!, random);
    // Without a separator kubectl succeeds, but loses an object.
    if (objects(text).length === objects(correct).length && (await isAccepted(text))) continue;
    const { mistakes } = findMistakes(text);
    const restores = mistakes
      .filter(({ edit }) => edit)
      .map((mistake) => equalJson(objects(repairedText(text, mistake)), objects(correct)));
    for (const count of [counts[kind]!, counts['all']!]) {
      count.invalid++;
      if (mistakes[0]?.line === line) count.marked++;
      if (restores.includes(false)) count.wrong++;
      else if (restores.length > 0) count.repaired++;
    }
  }
  const { invalid, marked, repaired, wrong } = counts['all']!;
  const table = JSON.stringify(counts);
  expect(marked / invalid, table).toBeGreaterThanOrEqual(0.9);
  expect(wrong / invalid, table).toBeLessThan(0.02);
  // This also counts the slips for which several edits fit, and which must get none.
  expect(repaired / invalid, table).toBeGreaterThanOrEqual(0.9);
  expect(kinds.filter((kind) => counts[kind]!.repaired === 0)).toEqual([]);
}, 120_000);

it('[KC91] tries no edit on a correct manifest', () => {
  for (const text of TEMPLATES) expect(findMistakes(text), text).toEqual({ mistakes: [], work: 0 });
});
