import { expect, it, vi } from 'vitest';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

it('records a first guess at once, and adds its result later', async () => {
  stubBrowserStorage();
  const { recordFirstGuess, useProgress } = await import('./progress.ts');
  const record = (chosen?: string, result?: string) => {
    recordFirstGuess('experiment/deploy', chosen, result);
    return useProgress.getState().guesses['experiment/deploy'];
  };
  expect(record(undefined, 'same')).toBeUndefined();
  expect(record('none')).toEqual({ chosen: 'none' });
  expect(record('fewer', 'same')).toEqual({ chosen: 'none', result: 'same' });
  expect(record('fewer', 'fewer')).toEqual({ chosen: 'none', result: 'same' });
});

async function newTab() {
  vi.resetModules();
  const { listTrash } = await import('../../base/documents/documents.ts');
  return { listTrash, ...(await import('./progress.ts')) };
}

const FORMER_KEYS = ['kubarium.lessons', 'kubarium.progress.1'] as const;

/** Returns the keys as every release up to 1.5 writes them. */
const formerKeys = (done: readonly string[], rest: object) => ({
  [FORMER_KEYS[0]]: JSON.stringify(done),
  [FORMER_KEYS[1]]: JSON.stringify(rest),
});

const trashedTexts = async (tab: Awaited<ReturnType<typeof newTab>>) =>
  (await tab.listTrash()).map(({ files }) => files[0]!.content);

it.each(['e13d8b0b', 'b1485f92', 'c333c5a7', '1.3.0', '1.4.0'])(
  'moves the progress of %s to one key',
  async (release) => {
    const dump = JSON.parse(String(releasedSample(`${release}.storage.json.gz`))) as {
      localStorage: Record<string, string>;
    };
    const { local } = stubBrowserStorage(dump.localStorage);
    const done = JSON.parse(local.get(FORMER_KEYS[0]) ?? local.get('lessons')!) as string[];
    const rest = JSON.parse(local.get(FORMER_KEYS[1])!) as object;
    (await newTab()).setProgress({});
    expect(FORMER_KEYS.filter((key) => local.has(key))).toEqual([]);
    const tab = await newTab();
    expect(tab.useProgress.getState()).toMatchObject({ ...rest, done });
    tab.trashProgress();
    expect((await newTab()).useProgress.getState().done).toEqual([]);
  },
);

it('merges what only one of the keys has, including unknown fields', async () => {
  const own = { id: 'a', badges: ['x'], guesses: { a: { chosen: 'b', at: 5 } } };
  const rest = { id: 'a', name: 'Mina Kim', helped: ['l.old'] };
  stubBrowserStorage({
    'kubarium.progress.2': JSON.stringify({ ...own, name: 'Mina' }),
    ...formerKeys(['l.old'], rest),
  });
  (await newTab()).addProgress({ done: ['l.new'] });
  const all = { ...own, ...rest, done: ['l.old', 'l.new'] };
  expect((await newTab()).useProgress.getState()).toMatchObject(all);
});

it('continues with the learner who had taken over in 1.3, and keeps the other in the trash', async () => {
  stubBrowserStorage({
    'kubarium.progress.2': '{"id":"first","seen":["lecture/a"]}',
    ...formerKeys(['write-blog.blog'], { id: 'next' }),
  });
  const tab = await newTab();
  expect(tab.useProgress.getState()).toMatchObject({ id: 'next', seen: [] });
  expect(tab.useProgress.getState().done).toContain('write-blog.lose');
  expect(await trashedTexts(tab)).toEqual([expect.stringContaining('lecture/a')]);
});

it('keeps the former keys while storage is full', async () => {
  const stored = formerKeys(['l.old'], { id: 'a' });
  const { local } = stubBrowserStorage(stored);
  vi.spyOn(window.localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('no room', 'QuotaExceededError');
  });
  (await newTab()).addProgress({ done: ['l.new'] });
  expect(Object.fromEntries(local)).toEqual(stored);
});

it.each([
  ['adds its tasks if it has the same learner', 'a', ['l.new', 'l.old'], []],
  ['goes to the trash if it has a new ID', 'b', ['l.new'], [expect.stringContaining('l.old')]],
])('what an old tab writes after the move %s', async (_, id, done, trash) => {
  const { local } = stubBrowserStorage();
  const own = { id: 'a', name: 'Mina', seen: ['lecture/a'], done: ['l.new'] };
  (await newTab()).setProgress(own);
  for (const [key, text] of Object.entries(formerKeys(['l.old'], { id }))) local.set(key, text);
  const tab = await newTab();
  expect(await trashedTexts(tab)).toEqual(trash);
  tab.setProgress({});
  expect((await newTab()).useProgress.getState()).toMatchObject({ ...own, done });
});
