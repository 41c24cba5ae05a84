import { beforeAll, expect, it } from 'vitest';
import { Prng } from '../../../engine/sim/Prng.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { createCluster } from '../../library/library.ts';
import { inListStyle, untoldMoves } from '../../../tooling/testing/followHint.ts';
import type { Seeded } from '../../../tooling/testing/seededSlips.ts';
import { SLIPS, withSlips } from '../../../tooling/testing/seededSlips.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { findMistakes } from './findMistakes.ts';
import { repairedText } from './repairedText.ts';

const TEMPLATES = Object.values(
  import.meta.glob<string>('../../../course/scenarios/templates/*.yaml', {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
);

/** With a draw of its own, the test prints its figures. */
const DRAW = process.env['KUBARIUM_DRAW'];

const KINDS = Object.keys(SLIPS);
const NEXT_OBJECT = '---\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: next\n';
const SEPARATOR_FROM_END = NEXT_OBJECT.split('\n').length;

/** `repeated` is the same slip at the next lines where it can happen. Slips that `meet` are at most a line apart. */
const PATTERNS = ['single', 'repeated', 'mixed', 'meet'] as const;

/** Some slips, such as a missing separator, cannot be repeated. */
const TRIES_MAX = 1000;

interface Case {
  readonly pattern: (typeof PATTERNS)[number];
  readonly correct: string;
  readonly slips: readonly Seeded[];
  readonly text: string;
}

const objects = (text: string) => readManifest(text).map(({ value }) => value);
const isReadable = (text: string): boolean => !objects(text).includes(undefined);
const isSame = (a: string, b: string): boolean =>
  a === b || (isReadable(a) && equalJson(objects(a), objects(b)));

let isAccepted: (text: string) => Promise<boolean>;
const manifests: string[] = [];

/** Without a separator kubectl succeeds, but loses an object. */
async function fails(text: string | undefined): Promise<boolean> {
  if (text === undefined) return false;
  return !isReadable(text) || objects(text).length !== 2 || !(await isAccepted(text));
}

/** Draws slips of which each alone makes the manifest fail, since nothing can tell the others. */
async function draw(pattern: Case['pattern'], kind: string, count: number, random: Prng) {
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const correct = manifests[random.int(manifests.length)]!;
    const size = correct.split('\n').length;
    const anywhere = (): number => SEPARATOR_FROM_END + random.int(size - SEPARATOR_FROM_END + 1);
    const first = { kind, fromEnd: anywhere(), seed: random.int(1e9) };
    if (!(await fails(withSlips(correct, [first])))) continue;
    const slips = [first];
    for (let i = 1; i < size && slips.length < count; i++) {
      const other = { kind: KINDS[random.int(KINDS.length)]!, seed: random.int(1e9) };
      const next =
        pattern === 'repeated'
          ? { ...first, fromEnd: first.fromEnd - i }
          : {
              ...other,
              fromEnd: pattern === 'meet' ? first.fromEnd + random.int(3) - 1 : anywhere(),
            };
      const isNew = pattern === 'repeated' || slips.every((one) => one.kind !== next.kind);
      if (!isNew || next.fromEnd < SEPARATOR_FROM_END || next.fromEnd > size) continue;
      if (withSlips(correct, [...slips, next]) && (await fails(withSlips(correct, [next]))))
        slips.push(next);
    }
    const text = withSlips(correct, slips)!;
    if (slips.length >= Math.min(count, 2) && (await fails(text)))
      return { pattern, correct, slips, text };
  }
  return undefined;
}

/** Returns each value with the keys that lead to it. */
function leaves(value: unknown, path = ''): readonly string[] {
  if (typeof value !== 'object' || value === null) return [`${path}=${JSON.stringify(value)}`];
  return Object.entries(value).flatMap(([key, inner]) =>
    leaves(inner, Array.isArray(value) ? path : `${path}/${key}`),
  );
}

/** Counts the values of the correct manifest that a text has in their places. */
function closeness(text: string, correct: string): number {
  const found = new Set(leaves(objects(text)));
  return isReadable(text) ? leaves(objects(correct)).filter((one) => found.has(one)).length : -1;
}

/** Returns whether a line has a slip, or follows a line that was left out. */
function hasSlip({ correct, text }: Case, line: number): boolean {
  const [right, typed] = [correct, text].map((one) => ['', ...one.split('\n')]);
  const isAt = (at: number): boolean => right![at] === typed![line];
  const shift = right!.length - typed!.length;
  return shift === 0
    ? !isAt(line)
    : !right!.some((_, at) => isAt(at) && right![at - 1] === typed![line - 1]);
}

/** Takes the first repair that is offered until none is left. */
async function follow(one: Case) {
  const { correct, slips, text } = one;
  const subsets = slips.reduce<Seeded[][]>(
    (all, slip) => all.flatMap((some) => [some, [...some, slip]]),
    [[]],
  );
  const withFewer = subsets.slice(0, -1).flatMap((some) => withSlips(correct, some) ?? []);
  const steps = [text];
  let isWorse = false;
  const untold: string[] = [];
  while (steps.length <= 10) {
    const now = steps.at(-1)!;
    const mistakes = findMistakes(now).mistakes.filter(({ edit }) => edit);
    const offered = mistakes.map((mistake) => repairedText(now, mistake));
    untold.push(...mistakes.flatMap((mistake) => untoldMoves(now, mistake)));
    // The reader of `kubarium run` follows all hints at once.
    const afterAll = mistakes.reduceRight(
      (lines, { edit }) => lines.toSpliced(edit!.at, edit!.count, ...edit!.lines),
      now.split('\n'),
    );
    for (const next of offered.length > 1 ? [...offered, afterAll.join('\n')] : offered)
      isWorse ||= closeness(next, correct) < closeness(now, correct) && (await fails(next));
    if (offered.length === 0) break;
    steps.push(offered[0]!);
  }
  const repairs = steps.length - 1;
  // A repair is right if it leaves only some of the slips, or leads to one that does.
  const lastRight = steps.findLastIndex(
    (step, i) => i === 0 || withFewer.some((fewer) => isSame(step, fewer)),
  );
  return {
    ...one,
    steps,
    repairs,
    wrong: repairs - lastRight,
    isRestored: isSame(steps.at(-1)!, correct),
    isMarked: findMistakes(text).mistakes.some(({ line }) => hasSlip(one, line)),
    isWorse,
    untold,
  };
}

type Result = Awaited<ReturnType<typeof follow>>;
const results: Result[] = [];

function figures(some: readonly Result[]) {
  const sum = (key: 'isRestored' | 'isMarked' | 'isWorse' | 'repairs' | 'wrong'): number =>
    some.reduce((total, one) => total + Number(one[key]), 0);
  return {
    cases: some.length,
    restored: sum('isRestored'),
    repairs: sum('repairs'),
    wrong: sum('wrong'),
    marked: sum('isMarked'),
    worse: sum('isWorse'),
  };
}

const withKind = (kind: string, some: readonly Result[]) =>
  some.filter(({ slips }) => slips.some((slip) => slip.kind === kind));
const several = () => results.filter(({ pattern }) => pattern !== 'single');

beforeAll(async () => {
  const cluster = await createCluster({ seed: 1 });
  isAccepted = async (text) =>
    (await cluster.kubectl(`kubectl apply --dry-run=server -f - <<'END'\n${text}\nEND`))
      .exitCode === 0;
  const documents = TEMPLATES.flatMap((text) => text.split(/^---\n/m));
  for (const text of new Set(documents))
    if (await isAccepted(text))
      for (const styled of [text, inListStyle(text, true), inListStyle(text, false)])
        manifests.push(styled + NEXT_OBJECT);
  const random = new Prng(Number(DRAW ?? 1));
  for (let round = 0; round < sweep(20, 1); round++)
    for (const [i, kind] of KINDS.entries())
      for (const pattern of PATTERNS) {
        const count = pattern === 'single' ? 1 : 2 + ((round + i) % 2);
        const drawn = await draw(pattern, kind, count, random);
        if (drawn) results.push(await follow(drawn));
      }
  if (DRAW === undefined) return;
  const rows = [
    ...PATTERNS.map((name) => [name, results.filter(({ pattern }) => pattern === name)] as const),
    ...KINDS.map((kind) => [`several, with ${kind}`, withKind(kind, several())] as const),
    ['several', several()] as const,
  ];
  console.table(Object.fromEntries(rows.map(([name, some]) => [name, figures(some)])));
}, 900_000);

it('[KC91] restores the object from one, two, or three slips, with hardly a wrong repair', () => {
  expect(manifests.length).toBeGreaterThan(75);
  const single = figures(results.filter(({ pattern }) => pattern === 'single'));
  expect(single.restored / single.cases).toBeGreaterThanOrEqual(0.9);
  const { cases, restored, repairs, wrong } = figures(several());
  expect(restored / cases).toBeGreaterThanOrEqual(0.85);
  expect(wrong / repairs).toBeLessThan(0.01);
  expect(KINDS.filter((kind) => figures(withKind(kind, several())).restored === 0)).toEqual([]);
});

it('[KC91] offers no edit that leaves a document further from valid', () => {
  expect(results.filter(({ isWorse }) => isWorse).map(({ text }) => text)).toEqual([]);
});

it('[KC91] names each line that an edit moves', () => {
  expect(results.filter(({ untold }) => untold.length > 0).map(({ text }) => text)).toEqual([]);
});

it('[KC91] never marks only lines that are correct', () => {
  // If two lines disagree on the column of their block, moving either gives the same object.
  const missed = results.filter(({ isMarked, isRestored }) => !isMarked && !isRestored);
  expect(missed.map(({ text }) => text)).toEqual([]);
});

it('[KC91] tries no edit on a correct manifest', () => {
  for (const text of TEMPLATES) expect(findMistakes(text), text).toEqual({ mistakes: [], work: 0 });
});
