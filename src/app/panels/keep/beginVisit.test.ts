import { IDBFactory, IDBObjectStore } from 'fake-indexeddb';
import i18next from 'i18next';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { StorageFailure } from '../../../protocol/keeping.ts';
import type { Order } from '../../../protocol/orders.ts';
import type { Answers, connectSession } from '../../../tooling/testing/connectSession.ts';
import { breakRecord } from '../../../tooling/testing/stubBrowserStorage.ts';
import type { Settings } from '../../base/link/readSettings.ts';
import type { Work } from '../../base/stores/workStore.ts';
import keep from './keep.en.json' with { type: 'json' };
import type { VisitRow } from './PageStore.ts';
import { PageStore } from './PageStore.ts';
import type { Tab } from './tab.ts';

const browser = vi.hoisted(() => ({
  /** Visits of other open tabs. */
  held: [] as readonly string[],
  /** Reports a failure of the worker's to store something. */
  fail: (_failure: StorageFailure): void => undefined,
}));
vi.mock('../../base/kit/claim.ts', () => {
  const isFree = (id: string) => !browser.held.includes(id);
  return {
    claimFree: async (id: string) => 'locks' in navigator && isFree(id),
    claimOwn: async (id: string) => isFree(id),
    heldVisits: async () => new Set(browser.held),
  };
});
vi.mock('../../base/session/automation.ts', () => ({
  automation: { keep: async () => undefined },
}));

vi.mock('../../base/session/handedIn.ts', () => ({
  handedIn: () => ({ loadDocumentKinds: async () => ({}) }),
}));

const PAGE = { selected: '', history: [], namespaces: {} };

/** A visit whose work has this time, or without work. */
function row(id: string, at: number, touched = true, more: Partial<VisitRow> = {}): VisitRow {
  const work: Work = { at: touched ? at : 0, name: '', files: touched, clusters: {} };
  return { id, at, touched, work, summary: id, ...PAGE, ...more };
}

const ROWS = [row('old', 1), row('newer', 2), row('untouched', 3, false)];
const WATCHED = row('watched', 9, false, { isLinked: true });
const NEW = expect.stringMatching(/^\d+-/);

interface Load {
  readonly search?: string;
  readonly tab?: Tab;
  readonly held?: readonly string[];
  /** Are added to what earlier pages have stored. */
  readonly rows?: readonly VisitRow[];
  readonly type?: 'navigate' | 'reload';
  readonly shared?: boolean;
  readonly hasLocks?: boolean;
  readonly userAgent?: string;
}

let indexedDB: IDBFactory;
let local: Map<string, string>;
let answers: Answers;
let worker: ReturnType<typeof connectSession>;

function storageOf(items: Map<string, string>) {
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
    removeItem: (key: string) => items.delete(key),
  };
}

const failToWrite = (name: string): void => browser.fail({ during: 'write', name, message: 'why' });

const ordered = (ask?: Order['ask']): readonly Record<string, unknown>[] =>
  worker.orders(ask).map((order) => ({ ...order }));

/** Loads the page with new stores, as a tab does. */
async function load(how: Load = {}) {
  const { search = '', tab, held = [], rows = [], type = 'navigate', hasLocks = true } = how;
  vi.clearAllTimers();
  vi.resetModules();
  browser.held = held;
  const href = `https://kubarium.test/${search}`;
  const window = Object.assign(new EventTarget(), {
    localStorage: storageOf(local),
    sessionStorage: storageOf(new Map(tab ? [['kubarium.visit', JSON.stringify(tab)]] : [])),
    location: { search, hash: '', href, reload: vi.fn() },
    history: { replaceState: vi.fn() },
    confirm: vi.fn(() => false),
  });
  const document = Object.assign(new EventTarget(), { hidden: false });
  vi.stubGlobal('indexedDB', indexedDB);
  vi.stubGlobal('window', window);
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  vi.stubGlobal('document', document);
  vi.stubGlobal('navigator', {
    userAgent: how.userAgent ?? 'Chrome/156.0',
    ...(hasLocks && { locks: {} }),
  });
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);
  const store = await PageStore.open();
  await store.write(rows.map((stored) => [stored]));
  worker = (await import('../../../tooling/testing/connectSession.ts')).connectSession(
    undefined,
    answers,
  );
  const code = {
    ...(await import('../../base/kit/storage.ts')),
    ...(await import('../../base/stores/contextStore.ts')),
    ...(await import('../../base/stores/editorStore.ts')),
    ...(await import('../../base/stores/terminalFiles.ts')),
    ...(await import('../../base/stores/terminalHistory.ts')),
    ...(await import('../../base/stores/visitStore.ts')),
    ...(await import('../../base/stores/workloads.ts')),
    ...(await import('../../base/stores/workStore.ts')),
    ...(await import('./backup/backupFile.ts')),
    ...(await import('./backup/makeBackup.ts')),
    ...(await import('./backup/restoreBackup.ts')),
    ...(await import('./beginVisit.ts')),
    ...(await import('./leave.ts')),
    ...(await import('./savedWork.ts')),
    ...(await import('./setAside.ts')),
    ...(await import('./tab.ts')),
    ...(await import('./workEntries.ts')),
  };
  const settings = { scenario: 'small', seed: 1, paused: true, pace: 1 } as Settings;
  const started = await code.beginVisit(settings, how.shared ?? false);
  const { visit, from } = ordered()[0] ?? {};
  return {
    ...code,
    window,
    document,
    store,
    started,
    id: visit as string,
    from,
    /** Lets the page do what it does in the background, and returns the stored visits. */
    async stored(): Promise<readonly VisitRow[]> {
      await vi.dynamicImportSettled();
      for (let step = 0; step < 5; step++) await store.visits();
      return store.visits();
    },
    save: () => code.useVisit.getState().save(),
    names: async () => (await code.listWork()).slice(1).map(({ name }) => name),
    fileNames: () => code.useEditor.getState().files.map(({ name }) => name),
    isAskingToLeave: () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true })),
  };
}

const ids = (rows: readonly VisitRow[]): readonly string[] => rows.map(({ id }) => id).sort();

beforeEach(() => {
  indexedDB = new IDBFactory();
  local = new Map();
  answers = { profiles: () => [], unkept: () => new Promise((fail) => (browser.fail = fail)) };
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: 1000 });
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('continues a visit that release 1.3 has carried to the next page of a course, but not at a new link', async () => {
  const tab = { visit: 'old', link: 'lesson=raft', trail: ['lesson=dns'], isChosen: true };
  const next = await load({ rows: ROWS, search: '?lesson=raft', tab });
  expect(next.from).toBe('old');
  expect(next.useWork.getState().at, 'turning a page is no new work').toBe(1);
  expect((await load({ search: '?lesson=dns', tab, type: 'reload' })).from).toBe('old');
  expect((await load({ search: '?lesson=dns', tab })).from).toBeUndefined();
});

describe('the visit of a page', () => {
  const own = { visit: 'old', link: '' };
  const linked = { search: '?seed=5', tab: { visit: 'old', link: 'seed=5' } };
  const watching = { rows: [...ROWS, WATCHED], tab: { visit: 'watched', link: '' } };

  it.each<[string, Load, unknown[]]>([
    ['a new tab resumes the newest work', {}, ['newer', 'newer']],
    ['a new tab leaves the visit of an open tab alone', { held: ['newer'] }, ['old', 'old']],
    [
      'without work it resumes a plain visit',
      { held: ['old', 'newer'] },
      ['untouched', 'untouched'],
    ],
    ['it never resumes a watched link', { rows: [WATCHED] }, [NEW, undefined]],
    ['it resumes work on a link', { rows: [row('a', 1, true, { isLinked: true })] }, ['a', 'a']],
    [
      'it does not resume a lesson',
      { rows: [row('a', 1, true, { isFromLesson: true })] },
      [NEW, undefined],
    ],
    [
      'work counts from its last change',
      { rows: [row('a', 1, true, { at: 9 }), row('b', 2)] },
      ['b', 'b'],
    ],
    ['without locks it copies the work', { hasLocks: false }, [NEW, 'newer']],
    ['a tab resumes its own visit', { tab: own }, ['old', 'old']],
    ['a duplicated tab copies the visit', { tab: own, held: ['old'] }, [NEW, 'old']],
    ['a link that names a cluster starts it', { search: '?seed=5', tab: own }, [NEW, undefined]],
    ['the same link starts it again', linked, [NEW, undefined]],
    [
      'a reload of another link starts that',
      { ...linked, search: '?seed=6', type: 'reload' },
      [NEW, undefined],
    ],
    ['a reload of a link resumes', { ...linked, type: 'reload' }, ['old', 'old']],
    ['the plain URL leads away from a watched run', watching, ['newer', 'newer']],
    ['a reload of a watched run resumes', { ...watching, type: 'reload' }, ['watched', 'watched']],
    [
      'a watched run can be chosen',
      { ...watching, tab: { ...watching.tab, isChosen: true } },
      ['watched', 'watched'],
    ],
  ])('%s', async (_, how, expected) => {
    const { id, from, started } = await load({ rows: ROWS, ...how });
    expect([id, from]).toEqual(expected);
    expect([started, ordered('start').length]).toEqual([true, from === undefined ? 1 : 0]);
  });

  it('a shared run neither resumes nor starts, and offers the way back', async () => {
    const page = await load({ rows: ROWS, tab: own, shared: true });
    expect([page.id, page.from, page.started]).toEqual([NEW, undefined, false]);
    expect(ordered('start')).toEqual([]);
    expect(page.useVisit.getState().other?.id).toBe('newer');
  });

  it('comes back with its files, terminal, namespaces and clock', async () => {
    const first = await load();
    first.writeFile('homework.yaml', 'A');
    first.writeBinary('key', '\0');
    first.terminalHistory.push('ls');
    first.chooseNamespace('team');
    const terminal = { files: [{ path: '/tmp/a', node: undefined, isPrivate: true }] };
    first.restoreTerminalFiles(terminal);
    await vi.advanceTimersByTimeAsync(300);
    await first.stored();
    local.clear();
    answers.resume = () => ({ written: 7, running: true, pace: 10, open: 'dev' });
    const next = await load({ search: '?pace=1' });
    expect(ordered('resume')).toMatchObject([{ from: first.id, paused: true, pace: 1 }]);
    expect(next.fileNames()).toContain('homework.yaml');
    expect(next.useEditor.getState().binaries.get('key')).toBe('\0');
    expect(next.terminalHistory).toEqual(['ls']);
    expect(next.useTerminalFiles.getState()).toEqual(terminal);
    expect(next.useContextOf.getState()).toEqual({ profile: 'dev', namespaces: { lab: 'team' } });
    expect(next.useVisit.getState()).toMatchObject({ restored: 7, other: undefined });
  });

  it('is catching up until the worker has reached the moment at which it was left', async () => {
    let arrive!: () => void;
    const arrival = new Promise<void>((resolve) => (arrive = resolve));
    answers.resume = () => ({ written: 7, running: true, pace: 10, open: 'lab' });
    answers.arrive = () => arrival;
    const page = await load({ rows: ROWS });
    expect(page.useVisit.getState().isCatchingUp).toBe(true);
    arrive();
    await vi.advanceTimersByTimeAsync(0);
    expect(page.useVisit.getState().isCatchingUp).toBe(false);
  });

  it('is stored at once when the tab is hidden, and its files only after a change', async () => {
    const page = await load();
    const hide = (hidden: boolean) =>
      Object.assign(page.document, { hidden }).dispatchEvent(new Event('visibilitychange'));
    hide(false);
    expect(await page.stored()).toEqual([]);
    hide(true);
    expect(await page.stored()).toMatchObject([{ id: page.id, touched: false, isLinked: false }]);
    const put = vi.spyOn((await import('./PageStore.ts')).PageStore.prototype, 'write');
    expect(await page.save()).toBe(true);
    page.activateFile(2);
    await page.save();
    expect(put.mock.calls.map(([visits]) => visits[0]![1]?.active)).toEqual([undefined, 2]);
  });
});

describe('work', () => {
  it('outlasts any number of links, of which five are kept', async () => {
    const watched = [4, 5, 6, 7, 8, 9, 10].map((at) => row(`v${at}`, at, false));
    const work = [11, 12, 13, 14, 15, 16].map((at) => row(`w${at}`, at));
    const page = await load({
      search: '?seed=5',
      rows: [...ROWS, ...watched, ...work],
      held: ['v4'],
    });
    const kept = ['old', 'newer', 'v4', 'v6', 'v7', 'v8', 'v9', 'v10', ...ids(work)];
    expect(ids(await page.stored())).toEqual(kept.sort());
    expect(ordered('forget')).toMatchObject([{ visits: ['v5', 'untouched'] }]);
  });

  it.each<[string, (page: Awaited<ReturnType<typeof load>>) => unknown, boolean]>([
    ['typing', (page) => page.setText(1, 'kind: Pod'), true],
    ['a new file', (page) => page.writeFile('a', 'b'), true],
    ['a binary file', (page) => page.writeBinary('a', '\0'), true],
    ['an empty file', (page) => page.openFile('new', ''), false],
    ['showing another file', (page) => page.activateFile(2), false],
    ['closing a file', (page) => page.closeFile(2), false],
    ["a link's file", (page) => page.scripted(() => page.openFile('a', 'b')), false],
  ])('is made by %s: %s', async (_, act, touched) => {
    const page = await load({ search: '?seed=5' });
    act(page);
    await page.save();
    expect(await page.stored()).toMatchObject([{ touched, isLinked: true }]);
  });

  it('is listed by its name, else its objects, else its files', async () => {
    const page = await load();
    const own = async () => (await page.listWork())[0];
    expect(await own()).toMatchObject({ name: '', at: 0, openIn: 'thisTab' });
    for (const name of 'abcd') page.writeFile(name, name);
    expect(await own()).toMatchObject({ name: 'a, b, c', at: 1000 });
    page.noteClusterWork('lab', 'web');
    expect((await own())?.name).toBe('web');
    await page.renameWork(page.id, 'Week 2');
    expect(await (await load({ search: '?seed=5' })).names()).toEqual(['Week 2']);
  });

  it('is made of a watched visit by naming it', async () => {
    const page = await load({ search: '?seed=5' });
    await page.renameWork(page.id, '');
    expect(await page.stored()).toMatchObject([{ touched: false }]);
    await page.renameWork(page.id, 'Demo');
    expect(await page.stored()).toMatchObject([{ touched: true }]);
  });

  it('is renamed and deleted, unless another tab has it open', async () => {
    const page = await load({ search: '?seed=5', rows: ROWS, held: ['newer'] });
    for (const id of ['old', 'newer']) await page.renameWork(id, 'Mine');
    expect((await page.listWork()).slice(1)).toEqual([
      { id: 'newer', at: 2, name: 'newer', isFromLesson: false, openIn: 'otherTab' },
      { id: 'old', at: 1, name: 'Mine', isFromLesson: false, openIn: undefined },
    ]);
    expect(page.useVisit.getState()).toMatchObject({
      saved: [{ id: 'old' }],
      other: { id: 'old' },
    });
    local.set('kubarium.files.1', '{}');
    for (const id of ['old', 'newer']) await page.eraseWork(id);
    expect(await page.names()).toEqual(['newer']);
    expect(ordered('forget')).toMatchObject([{ visits: ['old'] }]);
    expect([local.size, page.useVisit.getState().other]).toEqual([0, undefined]);
  });

  it('in this tab is deleted by the next page', async () => {
    const page = await load({ search: '?lang=ko', rows: ROWS });
    page.writeFile('gone.yaml', 'A');
    await page.eraseOpenWork(page.id);
    expect(page.window.history.replaceState.mock.lastCall![2]).toBe(
      'https://kubarium.test/?lang=ko',
    );
    const next = await load({ tab: page.readTab()! });
    expect(ids(await next.stored())).toEqual(['old', 'untouched']);
    expect(next.fileNames()).not.toContain('gone.yaml');
  });

  it('in the trash is not resumed, and can be restored after a reload', async () => {
    const page = await load({ rows: [row('old', 1), row('newer', 2)] });
    page.writeFile('gone.yaml', 'A');
    await page.deleteWork('old');
    await page.deleteOpenWork();
    await page.save();
    const next = await load();
    expect([next.id, await next.names(), ordered('forget')]).toEqual([NEW, [], []]);
    for (const { id } of await next.listDeletedWork()) await next.restoreDeletedWork(id);
    expect(await next.names()).toEqual(['gone.yaml', 'old']);
    expect((await load()).fileNames()).toContain('gone.yaml');
  });

  it('from a backup is added once, beside a different version of it', async () => {
    const page = await load();
    page.writeFile('first.yaml', 'A');
    const { backup, missing } = await page.makeBackup();
    expect(missing).toEqual([]);
    expect(await page.restoreBackup(backup)).toBe(0);
    page.writeFile('first.yaml', 'B');
    await i18next.init({ lng: 'en', keySeparator: false, resources: { en: { keep } } });
    expect([await page.restoreBackup(backup), await page.restoreBackup(backup)]).toEqual([1, 0]);
    const stored = await Promise.all(ids(await page.stored()).map((id) => page.store.files(id)));
    expect(stored.map((files) => files!.files.at(-1)!.text)).toEqual(['B', 'A']);
    expect((await page.listWork()).map(({ name }) => name)).toEqual([
      'first.yaml',
      'first.yaml (from backup)',
    ]);
  });

  it('in this tab is backed up when the databases cannot be read, and they are named', async () => {
    const page = await load();
    page.writeFile('first.yaml', 'A');
    await page.stored();
    for (const method of ['getAll', 'getAllKeys'] as const)
      vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(() => {
        throw new DOMException('unreadable', 'UnknownError');
      });
    const { backup, missing } = await page.makeBackup();
    expect(missing.map(({ what }) => what)).toEqual(['documents', 'trash', 'visits']);
    expect(await page.readBackup(backup)).toMatchObject([{ row: { id: page.id } }]);
  });

  it('is backed up except for a failed export and an invalid entry, which are named', async () => {
    const page = await load({ search: '?seed=5', rows: [row('invalid', -1), row('valid', 1)] });
    page.writeFile('first.yaml', 'A');
    answers.exportVisit = vi.fn().mockRejectedValueOnce(new Error('unreadable'));
    const { backup, missing } = await page.makeBackup();
    expect(missing).toEqual([
      { what: 'cluster', name: 'first.yaml' },
      { what: 'item', name: 'invalid' },
    ]);
    expect(await page.readBackup(backup)).toMatchObject([
      { files: { files: page.fileNames().map((name) => ({ name })) } },
      { row: { id: 'valid' } },
    ]);
  });

  it('is listed from the trash only when the user has asked for the trash', async () => {
    const page = await load();
    page.openTrash();
    expect(page.useVisit.getState()).toMatchObject({ isListOpen: true, isAtTrash: true });
    page.setWorkListOpen(true);
    expect(page.useVisit.getState().isAtTrash).toBe(false);
  });

  it('asks for persistent storage when it begins', async () => {
    const page = await load();
    const persist = vi.fn(async () => true);
    Object.assign(navigator, { storage: { persist } });
    await page.save();
    expect(persist).not.toHaveBeenCalled();
    page.noteClusterWork('lab', 'web');
    expect(persist).toHaveBeenCalledOnce();
  });

  it('of release 1.0.0 is listed by its objects without being opened', async () => {
    const body = { metadata: { name: 'web' } };
    const command = { do: 'request', method: 'POST', path: '/api/v1/namespaces', body };
    answers.storedCommands = () => [command];
    const rows = [{ id: 'old', at: 5, touched: true, ...PAGE }];
    expect(await (await load({ search: '?seed=5', rows })).names()).toEqual(['web']);
  });

  it('that was chosen is the last work, and a lesson keeps its title', async () => {
    const rows = [row('lesson', 1, true, { isFromLesson: true }), row('own', 2)];
    const page = await load({ search: '?seed=5&template=pod&scene=write&theme=dark', rows });
    await page.goBackTo('lesson');
    expect(page.window.history.replaceState.mock.lastCall![2]).toMatch(/\/\?theme=dark$/);
    await (await load({ tab: page.readTab()! })).save();
    const next = await load();
    expect([next.id, next.useWork.getState().name]).toEqual(['lesson', 'lesson']);
  });

  it('stays when the user starts afresh', async () => {
    const page = await load({ rows: ROWS, tab: { visit: 'old', link: '' } });
    await page.startAfresh();
    expect(page.window.location.reload).toHaveBeenCalledOnce();
    const next = await load({ tab: page.readTab()!, type: 'reload' });
    expect([next.id, next.useVisit.getState().other?.id]).toEqual([NEW, 'old']);
  });

  it.each([
    ['?view=traffic', true],
    ['?scenario=small', false],
  ])('that is left at %s is followed by the cluster of a first visit: %s', async (search, is) => {
    const page = await load({ search });
    expect(page.isStartingOver()).toBe(false);
    await page.startAfresh();
    expect(page.isStartingOver()).toBe(is);
  });

  it('in a duplicated tab counts only after a change or a deletion', async () => {
    const page = await load({ rows: ROWS, tab: { visit: 'old', link: '' }, held: ['old'] });
    expect(page.useWork.getState()).toMatchObject({ at: 0, files: true });
    await page.deleteWork('newer');
    expect(page.useWork.getState().at).toBe(1000);
  });

  it('of release 1.0.0 counts in every profile', async () => {
    answers.profiles = () => [{ name: 'lab' }, { name: 'dev' }];
    const page = await load({ rows: [{ id: 'old', at: 5, touched: true, ...PAGE }] });
    await page.stored();
    const clusters = { lab: [], dev: [] };
    expect(page.useWork.getState()).toEqual({ at: 5, name: '', files: true, clusters });
  });

  it('of the first release, which had only files, becomes a visit once', async () => {
    const files = [{ id: 3, name: 'old.yaml', text: 'kind: Pod' }];
    local.set('kubarium.files.1', JSON.stringify({ files, active: 3 }));
    await load({ search: '?seed=5' });
    expect(await (await load({ search: '?seed=5' })).names()).toEqual(['old.yaml']);
    local.clear();
    expect((await load()).fileNames()).toEqual(['old.yaml']);
  });
});

describe('a cluster that is replaced', () => {
  async function replacing() {
    const page = await load();
    page.writeFile('homework.yaml', 'A');
    page.chooseNamespace('team');
    page.noteClusterWork('lab', 'web');
    return page;
  }

  it('by a link is copied with its name and files, and the plain URL returns to it', async () => {
    const page = await replacing();
    page.setWork({ name: 'Week 2' });
    vi.setSystemTime(2000);
    page.setClusterAside(true);
    const { other } = page.useVisit.getState();
    expect(ordered('copy')).toMatchObject([{ profile: 'lab', visit: other!.id }]);
    expect(page.useWork.getState()).toEqual({ at: 1000, name: '', files: true, clusters: {} });
    await page.stored();
    expect(page.useVisit.getState().saved).toMatchObject([{ name: 'Week 2' }]);
    local.clear();
    const next = await load();
    expect([next.id, next.useContextOf.getState().namespaces]).toEqual([
      other!.id,
      { lab: 'team' },
    ]);
    expect(next.fileNames()).toContain('homework.yaml');
  });

  it('by New cluster is listed as the older one, and the plain URL returns to the new one', async () => {
    const page = await replacing();
    vi.setSystemTime(2000);
    page.setClusterAside();
    await page.stored();
    const next = await load({ search: '?lang=ko' });
    expect([next.id, await next.names()]).toEqual([page.id, ['web']]);
  });

  it('leaves the work in other profiles with this visit', async () => {
    const page = await replacing();
    page.noteClusterWork('dev', 'db');
    page.setClusterAside();
    const summaries = (await page.stored()).filter((v) => v.touched).map((v) => v.summary);
    expect(new Set(summaries)).toEqual(new Set(['db', 'web']));
  });

  it('is not copied if nothing was done in it', async () => {
    const page = await load();
    page.writeFile('homework.yaml', 'A');
    expect(page.setClusterAside()).toBeDefined();
    page.setLessonWorkAside('lesson-lab', 'Pods');
    expect([ordered('copy'), page.useWork.getState().at]).toEqual([[], 1000]);
  });

  it('stays with this visit until the worker has copied it', async () => {
    const page = await load();
    page.noteClusterWork('lab', 'web');
    const work = page.useWork.getState();
    let crash = (_error: object): void => undefined;
    answers.copy = () => new Promise((_, reject) => (crash = reject));
    page.setClusterAside();
    await page.save();
    expect(await page.stored()).toMatchObject([{ id: page.id, touched: true, work }]);
    crash({ code: 'Crashed' });
    expect(await page.stored()).toHaveLength(1);
    expect(page.useWork.getState()).toEqual(work);
  });

  it('by a link is copied for its files alone', async () => {
    const page = await load();
    page.writeFile('homework.yaml', 'A');
    page.setClusterAside(true);
    await page.stored();
    expect(await page.names()).toEqual(['homework.yaml']);
  });

  it('is as before if the replacement fails', async () => {
    const page = await replacing();
    const before = page.useWork.getState();
    page.setClusterAside()!();
    await page.stored();
    expect(await page.stored()).toMatchObject([{ id: page.id, work: before }]);
    expect(page.useVisit.getState()).toMatchObject({ other: undefined });
  });

  it("of a lesson is listed by the lesson's title", async () => {
    const page = await load();
    page.noteClusterWork('lesson-lab', 'web');
    page.setLessonWorkAside('lesson-lab', 'Pods');
    page.setOpenProfile('lecture-lab');
    vi.setSystemTime(2000);
    page.noteClusterWork('lecture-lab', 'live');
    page.setClusterAside();
    await page.stored();
    expect(ordered('copy').map((o) => o['profile'])).toEqual(['lesson-lab', 'lecture-lab']);
    expect(await page.listWork()).toMatchObject([
      { at: 0, isFromLesson: false },
      { name: 'live', isFromLesson: true },
      { name: 'Pods', isFromLesson: true },
    ]);
  });

  it('of a lesson goes to the trash only when a later one is stored', async () => {
    const page = await load();
    const leave = (title: string): string => {
      page.noteClusterWork('lesson-lab', 'web');
      return page.setLessonWorkAside('lesson-lab', title)!;
    };
    const first = leave('First');
    await page.trashOutdatedCopy(first, Infinity, 'unstored');
    await page.trashOutdatedCopy(first, 0, leave('Before its last change'));
    expect(await page.listDeletedWork()).toEqual([]);
    await page.trashOutdatedCopy(first, Infinity, leave('Second'));
    expect(await page.listDeletedWork()).toMatchObject([{ name: 'First' }]);
  });

  it('is named after its lesson, even if that was never left', async () => {
    const page = await load();
    page.noteClusterWork('lesson-lab', 'web');
    page.setWork({ lesson: 'First Pod' });
    expect(await page.listWork()).toMatchObject([{ name: 'First Pod' }]);
  });

  it('needs a yes where nothing can be stored', async () => {
    const page = await load();
    (await import('./OpenVisit.ts')).OpenVisit.current = undefined;
    expect(page.setClusterAside()).toBeDefined();
    page.noteClusterWork('lab');
    expect(page.setClusterAside()).toBeUndefined();
    page.window.confirm.mockReturnValue(true);
    expect(page.setClusterAside()).toBeDefined();
  });
});

describe('when storing fails', () => {
  it('watched visits make room without a question', async () => {
    const page = await load({ rows: [...ROWS, WATCHED] });
    failToWrite('QuotaExceededError');
    await page.stored();
    expect(ids(await page.stored())).toEqual(['newer', 'old']);
    expect([page.useStorageProblems.getState(), page.isAskingToLeave()]).toEqual([[], false]);
  });

  it('work is never deleted: the page asks until the user has made room', async () => {
    const page = await load({ rows: [...ROWS, row('third', 0.5)] });
    answers.keep = () => Promise.reject(new Error('full'));
    failToWrite('QuotaExceededError');
    await page.stored();
    expect(await page.names()).toEqual(['old', 'third']);
    await page.eraseWork('third');
    expect([page.useStorageProblems.getState(), page.isAskingToLeave()]).toEqual([['full'], true]);
    delete answers.keep;
    await page.eraseWork('old');
    expect([page.useStorageProblems.getState(), page.isAskingToLeave()]).toEqual([[], false]);
  });

  it('files and copies are written with the next attempt', async () => {
    const page = await load();
    const write = vi.spyOn((await import('./PageStore.ts')).PageStore.prototype, 'write');
    write.mockRejectedValue(new DOMException('no room', 'QuotaExceededError'));
    page.writeFile('homework.yaml', 'A');
    page.noteClusterWork('lab', 'web');
    page.setClusterAside();
    expect(await page.save()).toBe(false);
    await page.stored();
    expect([page.useStorageProblems.getState(), page.isAskingToLeave()]).toEqual([['full'], true]);
    write.mockRestore();
    await page.save();
    expect(await page.names()).toEqual(['web']);
    expect((await page.store.files(page.id))?.files).toHaveLength(3);
  });

  it('a visit that cannot be read is left as it is', async () => {
    const page = await load({ rows: [row('old', 1)] });
    browser.fail({ during: 'readOwn', name: 'UnknownError', message: 'why' });
    await page.stored();
    page.noteClusterWork('lab', 'web');
    await page.save();
    expect(ordered('resume').map((o) => o['visit'])).toEqual(['old', page.readTab()!.visit]);
    expect(await page.names()).toEqual(['old']);
    expect(page.useStorageProblems.getState()).toEqual(['unreadable']);
    expect(page.storageErrorText('unreadable')).toBe('UnknownError: why');
  });

  it('a failing database makes the page ask before it is left', async () => {
    const page = await load({ rows: ROWS });
    failToWrite('UnknownError');
    await page.stored();
    expect([page.useStorageProblems.getState(), page.isAskingToLeave()]).toEqual([
      ['failed'],
      true,
    ]);
  });

  it('other causes are named, each time', async () => {
    const page = await load();
    for (const name of ['RangeError', 'SecurityError']) {
      failToWrite(name);
      await page.stored();
    }
    expect(page.useStorageProblems.getState()).toEqual(['failed', 'forbidden']);
  });
});

describe('after the failed reloads of release 1.2.0', () => {
  const of120 = { deletedAt: undefined };
  const rows = [row('work', 1, true, of120), row('empty', 2, false, of120)];
  const tab = { visit: 'empty', link: '' };

  it.each<[string, Load, string]>([
    ['a reload returns to the work', {}, 'work'],
    ['also if the empty cluster was never stored', { rows: rows.slice(0, 1) }, 'work'],
    [
      'work in the replacement stays open',
      { rows: [...rows, row('empty', 2, true, of120)] },
      'empty',
    ],
    ['a link keeps its cluster', { search: '?seed=5', tab: { ...tab, link: 'seed=5' } }, 'empty'],
    ['the user can start a new cluster', { tab: { visit: 'new', link: '', other: 'work' } }, 'new'],
    ['and reload it', { rows: [...rows, { ...rows[1]!, release: '1.2.1' }] }, 'empty'],
  ])('%s, and a notice leads to the rest', async (_, how, id) => {
    const page = await load({ rows, tab, type: 'reload', ...how });
    expect([page.id, page.useStorageProblems.getState()]).toEqual([id, ['recovered']]);
  });

  it('the notice stays closed', async () => {
    (await load({ rows })).dismissStorageProblems();
    expect((await load({ rows })).useStorageProblems.getState()).toEqual([]);
  });

  it('nothing changes in Firefox, which could read its work', async () => {
    const page = await load({ rows, tab, type: 'reload', userAgent: 'Firefox/153.0' });
    expect([page.id, page.useStorageProblems.getState()]).toEqual(['empty', []]);
  });
});

describe('one bad record', () => {
  const tab = { visit: 'newer', link: '' };

  it.each(['visits', 'files'])('in %s is not overwritten, and hides no other', async (store) => {
    const repair = breakRecord(store, 'newer');
    const page = await load({ rows: ROWS, tab });
    expect([page.id, page.from]).toEqual([NEW, 'newer']);
    expect(page.storageErrorText('unreadable')).toBe('NotReadableError: the file is missing');
    expect(await page.names()).toContain('old');
    expect((await page.makeBackup()).missing).toEqual([{ what: 'item', name: 'newer' }]);
    await page.save();
    repair();
    expect(await page.stored()).toContainEqual(row('newer', 2));
    expect((await load({ tab: page.readTab()!, type: 'reload' })).id).toBe('newer');
  });

  it('can be deleted without losing what was rescued from it', async () => {
    const first = await load();
    first.writeFile('homework.yaml', 'A');
    await first.save();
    local.clear();
    breakRecord('visits', first.id);
    const page = await load({ tab: first.readTab()! });
    await page.eraseWork(first.id);
    await page.save();
    expect(await page.stored()).toMatchObject([
      { id: page.id, touched: true, summary: 'homework.yaml' },
    ]);
  });

  it('that is corrupted is listed until the user deletes it', async () => {
    const page = await load({ rows: [row('old', 1), { id: 'newer' } as VisitRow] });
    expect([page.id, page.useStorageProblems.getState()]).toEqual(['old', ['damaged']]);
    const unreadable = async () =>
      (await page.listEntries()).filter(({ kind }) => kind === 'unreadable');
    await (
      await unreadable()
    )[0]!.erase!();
    expect([await unreadable(), ordered('forget')]).toMatchObject([[], [{ visits: ['newer'] }]]);
  });

  it.each(['visits', 'files'])('in %s gets its backup beside it', async (store) => {
    const page = await load();
    page.writeFile('first.yaml', 'A');
    const { backup } = await page.makeBackup();
    await page.save();
    breakRecord(store, page.id);
    expect(await (await load()).restoreBackup(backup)).toBe(1);
    expect(ids(await page.stored())).toContain(`${page.id}+2`);
  });
});

it('workloads keep their colours after a reload and after a lesson', async () => {
  let page = await load();
  const hues = (...names: string[]) => names.map((name) => page.workloadNamed('default', name).hue);
  expect(hues('web', 'api', 'db')).toEqual([1, 2, 3]);
  page.restoreHues({ shown: [['default/web', 5]], aside: page.savedHues().shown });
  await page.save();
  page = await load({ tab: { visit: page.id, link: '' }, type: 'reload' });
  expect(hues('web')).toEqual([5]);
  page.restoreHues({ shown: page.savedHues().aside! });
  expect(hues('db', 'api', 'web', 'mail')).toEqual([3, 2, 1, 4]);
});
