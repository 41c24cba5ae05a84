import { IDBTransaction } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { stubBrowserStorage } from '../tooling/testing/stubBrowserStorage.ts';
import { Database } from './Database.ts';

let database: Database;

beforeEach(() => {
  stubBrowserStorage();
  database = new Database('test', { items: {} });
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const add = (key: string) => database.write((all) => all.objectStore('items').add(key, key));
const items = () => database.read('items', (objects) => objects.getAll());

it('reconnects for writes and reads after the browser has closed the connection', async () => {
  (await database.connect()).close();
  await Promise.all([add('a'), add('b')]);
  (await database.connect()).close();
  expect(await items()).toEqual(['a', 'b']);
});

it('repeats an aborted transaction once, and works again afterwards', async () => {
  const abort = vi.fn((transaction: IDBTransaction) => transaction.abort());
  await expect(database.update(abort)).rejects.toMatchObject({ name: 'AbortError' });
  expect(abort).toHaveBeenCalledTimes(2);
  await add('a');
  expect(await items()).toEqual(['a']);
});

it('rejects with the cause of a failed request, which is known only after the abort', async () => {
  await add('a');
  await expect(add('a')).rejects.toMatchObject({ name: 'ConstraintError' });
});

it('writes nothing of a change that throws halfway', async () => {
  const halfway = database.write((transaction) => {
    transaction.objectStore('items').put('a', 'a');
    throw new DOMException('no room', 'QuotaExceededError');
  });
  await expect(halfway).rejects.toMatchObject({ name: 'QuotaExceededError' });
  expect(await items()).toEqual([]);
});

it('does not commit a read in Chromium, which would complete it before a large value arrives', async () => {
  vi.stubGlobal('navigator', { userAgent: 'AppleWebKit/537.36 Chrome/156.0.0.0 Safari/537.36' });
  await add('a');
  const commit = vi.spyOn(IDBTransaction.prototype, 'commit');
  expect(await items()).toEqual(['a']);
  expect(commit).not.toHaveBeenCalled();
});

it('leaves no transaction open in a page that WebKit freezes', async () => {
  vi.stubGlobal('navigator', { userAgent: 'AppleWebKit/605.1.15 Version/18.0 Safari/605.1.15' });
  const commit = vi.spyOn(IDBTransaction.prototype, 'commit');
  await add('a');
  await items();
  expect(commit).toHaveBeenCalledTimes(2);

  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  let attempts = 0;
  await database.update((transaction) => {
    transaction.objectStore('items').put(++attempts, `attempt ${attempts}`);
    if (attempts === 1)
      page.dispatchEvent(Object.assign(new Event('pagehide'), { persisted: true }));
  });
  expect(await items()).toEqual(['a', 2]);
});

it("commits nothing in WebKit's worker, whose transactions must abort when the page ends it", async () => {
  vi.stubGlobal('navigator', { userAgent: 'AppleWebKit/605.1.15 Version/18.0 Safari/605.1.15' });
  vi.stubGlobal('WorkerGlobalScope', EventTarget);
  const commit = vi.spyOn(IDBTransaction.prototype, 'commit');
  await add('a');
  expect(await items()).toEqual(['a']);
  expect(commit).not.toHaveBeenCalled();
});
