import { expect, it, vi } from 'vitest';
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

it('keeps what a tab of an earlier release drops, and what a later release adds', async () => {
  const later = { badges: ['x'], guesses: { a: { chosen: 'b', at: 5 } } };
  const { local } = stubBrowserStorage({ 'kubarium.progress.1': JSON.stringify(later) });
  const tab = await newTab();
  tab.addProgress({ name: 'Mina', seen: ['lecture/a'] });
  const { id } = tab.useProgress.getState();
  local.set('kubarium.progress.1', JSON.stringify({ id, name: 'Mina Kim', helped: ['l.old'] }));
  local.set('kubarium.lessons', '["l.old"]');
  tab.addProgress({ done: ['l.new'] });
  const all = { ...later, id, name: 'Mina Kim', seen: ['lecture/a'], helped: ['l.old'] };
  expect((await newTab()).useProgress.getState()).toMatchObject({
    ...all,
    done: ['l.old', 'l.new'],
  });
  expect(JSON.parse(local.get('kubarium.progress.1')!)).toMatchObject(all);
});

it('keeps a lesson finished that someone else did in an older tab before it was split', async () => {
  const { local } = stubBrowserStorage();
  local.set('kubarium.progress.2', '{"id":"first"}');
  local.set('kubarium.progress.1', '{"id":"next"}');
  local.set('kubarium.lessons', '["write-blog.blog"]');
  expect((await newTab()).useProgress.getState().done).toContain('write-blog.lose');
});

it('moves the progress to the trash when an older tab starts over for someone else', async () => {
  const { local } = stubBrowserStorage();
  const tab = await newTab();
  tab.addProgress({ name: 'Mina', seen: ['lecture/a'] });
  local.set('kubarium.progress.1', '{"id":"next","name":"Mina"}');
  tab.setProgress({ name: 'Mina Lee' });
  expect(tab.useProgress.getState()).toMatchObject({ id: 'next', seen: [] });
  expect((await tab.listTrash())[0]!.files[0]!.content).toContain('lecture/a');
});
