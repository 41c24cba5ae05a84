import { expect, test } from '@playwright/test';
import { BUDGETS, built, firstDownloads, staticImports } from '../src/bench/size.ts';

test('the first downloads of page and worker keep their budgets', { tag: '@walk' }, () => {
  const { page, worker } = firstDownloads();
  expect.soft(page).toBeLessThanOrEqual(BUDGETS.page);
  expect.soft(worker).toBeLessThanOrEqual(BUDGETS.worker);
});

test("no chunk imports the worker's entry, which Safari would run twice", { tag: '@walk' }, () => {
  const entry = built('worker');
  const chunks = new Set([built('questions'), ...staticImports(entry)]);
  for (const chunk of chunks) for (const other of staticImports(chunk)) chunks.add(other);
  expect([...chunks]).toContain(built('engine'));
  expect([...chunks]).not.toContain(entry);
});

test("the worker's entry names every file of its first download", () => {
  const direct = staticImports(built('worker'));
  expect(direct).toEqual(expect.arrayContaining(direct.flatMap(staticImports)));
});
