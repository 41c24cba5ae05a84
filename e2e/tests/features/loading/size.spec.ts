import { expect, test } from '@playwright/test';
import { LINK_BUDGETS, linkDownloads } from '../../../../src/tooling/bench/linkSizes.ts';
import {
  BUDGETS,
  built,
  builtText,
  firstDownloads,
  staticImports,
} from '../../../../src/tooling/bench/size.ts';

test('the first downloads keep their budgets', () => {
  const { page, worker, boot } = firstDownloads();
  expect.soft(page).toBeLessThanOrEqual(BUDGETS.page);
  expect.soft(worker).toBeLessThanOrEqual(BUDGETS.worker);
  expect.soft(boot).toBeLessThanOrEqual(BUDGETS.boot);
});

test('the downloads of a class link keep their budgets', () => {
  for (const [part, size] of Object.entries(linkDownloads()))
    expect.soft(size, part).toBeLessThanOrEqual(LINK_BUDGETS[part as keyof typeof LINK_BUDGETS]);
});

// One imported constant would make the page evaluate over 1 MB of the engine first.
test('the Traffic view does not import the shared code', () => {
  const scripts = new Set([built('TrafficView')]);
  for (const script of scripts) for (const other of staticImports(script)) scripts.add(other);
  expect([...scripts]).not.toContain(built('sharedExports'));
});

// Safari would run the entry twice, and a further file would cost a round trip and could not be retried.
test("each of the worker's downloads is its own file and a shared one, and none imports the entry", () => {
  expect(staticImports(built('worker'))).toEqual([]);
  expect(staticImports(built('sharedFirst'))).toEqual([]);
  expect(staticImports(built('runWorker'))).toEqual([built('sharedFirst')]);
  expect(staticImports(built('sharedSecond'))).toEqual([built('sharedFirst')]);
  expect(staticImports(built('questions')).toSorted()).toEqual(
    ['runWorker', 'sharedFirst', 'sharedSecond'].map((name) => built(name)),
  );
});

test("the recorder of Over time is only in the worker's third download", () => {
  const earlier = ['questions', 'runWorker', 'sharedFirst', 'sharedSecond'].map((n) => built(n));
  const third = built('pictureReaders');
  expect(earlier).toEqual(expect.arrayContaining([...staticImports(third)]));
  expect([...earlier, third].filter((file) => builtText(file).includes('movesUntil'))).toEqual([
    third,
  ]);
});

/** A text from each large part that an untouched cluster does not need. */
const LATE_PARTS = {
  'the parser of bash': 'ArithmeticCommand',
  'the tools of the shell': 'ascii_downcase',
  'the network tools': 'packets transmitted',
  CEL: 'no such overload',
  YAML: 'Nested mappings are not allowed in compact mappings',
  'regular expressions': 'invalid nested repetition operator',
};

test("late code stays out of the worker's first download, and is downloaded once", () => {
  const partsIn = (name: string): readonly string[] => {
    const code = builtText(built(name));
    return Object.entries(LATE_PARTS).flatMap(([part, text]) => (code.includes(text) ? part : []));
  };
  for (const name of ['runWorker', 'sharedFirst', 'questions', 'Shell'])
    expect(partsIn(name), name).toEqual([]);
  expect(partsIn('sharedSecond')).toEqual(Object.keys(LATE_PARTS));
});
