import { beforeEach, expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

const tab = vi.hoisted(() => ({ visit: '' }));
vi.mock('../../panels/keep/tab.ts', () => ({ readTab: () => tab }));
vi.mock('../../base/stores/Director.ts', () => ({ director: {} }));

const HOME = { profile: 'mine', pace: 10, playing: false, file: 2 } as const;

function loadPage(visit: string) {
  vi.resetModules();
  tab.visit = visit;
  return import('./playerStore.ts');
}

beforeEach(async () => {
  stubBrowserStorage();
  vi.stubGlobal('document', new EventTarget());
  Object.assign(window, { location: { search: '' } });
  const page = await loadPage('left');
  page.rememberHome(HOME);
  page.chooseLesson({ course: '', source: '', lesson: { tasks: [] } } as never, undefined);
  page.save([]);
  expect(page.storedLesson()).toBe('lesson');
  page.saveLeft();
});

it('knows where to return after a reload, although the lesson is no longer stored', async () => {
  const page = await loadPage('left');
  expect(page.storedLesson()).toBe('left');
  expect(page.recallHome()).toEqual(HOME);
});

it('does not send another visit there', async () => {
  const page = await loadPage('other');
  expect([page.storedLesson(), page.recallHome().profile]).toEqual(['lesson', 'lab']);
});

it('prefers the place from which a later lesson was opened', async () => {
  const page = await loadPage('left');
  page.rememberHome({ ...HOME, profile: 'later' });
  expect(page.recallHome().profile).toBe('later');
});

it('takes the remedies away only during a task that hides them', async () => {
  const { usePlayer } = await loadPage('other');
  const { can } = await import('../../base/stores/permissions.ts');
  const entry = { lesson: { tasks: [{}, { remedies: 'hidden' }, {}] } };
  const offered = [0, 1, 2].map((index) => {
    usePlayer.setState({ entry, status: { index } } as never);
    return can('suggestRemedies');
  });
  expect(offered).toEqual([true, false, true]);
});
