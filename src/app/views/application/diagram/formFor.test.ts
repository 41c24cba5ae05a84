import { expect, it } from 'vitest';
import { wordingIn } from '../../../../tooling/testing/diagramFaults.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import { formFor, withoutPods } from './formFor.ts';
import { LEGIBLE } from './layout/scales.ts';

const NAMES = ['web', 'api', 'db', 'mail', 'cache'];
const SCALES = { least: LEGIBLE.page, usual: 1, most: 1.4 };
const LOOK = { ...wordingIn('en'), reached: undefined };
const [PAGE, LESSON] = [{ isWhole: false }, { isWhole: true }];

function formOf(
  count: number,
  [width, height]: [number, number],
  place = PAGE,
  keepsFocus = false,
) {
  const workloads = NAMES.slice(0, count).map((name) => workload(name));
  const fitting = { ...place, box: { width, height, stacked: false }, scales: SCALES };
  return formFor(withoutPods(shop(workloads, [])), fitting, LOOK, keepsFocus);
}

it('draws up to three workloads in detail wherever the reader can pan or scroll', () => {
  expect([formOf(3, [500, 200]), formOf(3, [374, Infinity])]).toEqual(['whole', 'whole']);
  expect([formOf(4, [500, 200]), formOf(4, [374, Infinity])]).toEqual(['overview', 'overview']);
});

it('goes from the details to the overview as a box that shows all of it gets lower', () => {
  const forms = [800, 600, 500, 400, 350, 300, 250, 150].map((h) => formOf(3, [800, h], LESSON));
  expect([...new Set(forms)]).toEqual(['whole', 'cramped', 'overview']);
  expect([1, 2].map((count) => formOf(count, [800, 150], LESSON))).toEqual(['whole', 'cramped']);
});

it('never leaves one of three cards out of view where it saves height', () => {
  const place = { ...LESSON, savesHeight: true };
  const forms = [800, 600, 500, 400, 350, 300, 250, 150].map((h) => formOf(3, [800, h], place));
  expect([...new Set(forms)]).toEqual(['whole', 'overview']);
});

it('keeps a focus possible although all would fit', () => {
  expect([false, true].map((keeps) => formOf(2, [1200, 800], LESSON, keeps))).toEqual([
    'whole',
    'cramped',
  ]);
});
