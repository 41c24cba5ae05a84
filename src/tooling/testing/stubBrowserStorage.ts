import { IDBFactory, IDBKeyRange, IDBObjectStore } from 'fake-indexeddb';
import { onTestFinished, vi } from 'vitest';

/** Makes a record unreadable, and with it every request for its whole store, until the returned function is called. */
export function breakRecord(store: string, key: string): () => void {
  const spies = (['get', 'getAll'] as const).map((method) => {
    const read = IDBObjectStore.prototype[method];
    return vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (
      this: IDBObjectStore,
      asked: unknown,
    ) {
      if (this.name === store && (asked ?? key) === key)
        throw new DOMException('the file is missing', 'NotReadableError');
      return read.call(this, asked as string);
    });
  });
  const restore = (): void => {
    for (const spy of spies) spy.mockRestore();
  };
  onTestFinished(restore);
  return restore;
}

/**
 * Gives a test the storage of a new browser. Tabs are modules loaded after `vi.resetModules`, and
 * they learn of each other's changes only when they read again.
 */
export function stubBrowserStorage(entries: Readonly<Record<string, string>> = {}) {
  const local = new Map(Object.entries(entries));
  const localStorage = {
    getItem: (key: string) => local.get(key) ?? null,
    setItem: (key: string, text: string) => local.set(key, text),
    removeItem: (key: string) => local.delete(key),
  };
  const window = Object.assign(new EventTarget(), { localStorage });
  vi.stubGlobal('window', window);
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  vi.stubGlobal('navigator', { userAgent: '' });
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('IDBKeyRange', IDBKeyRange);
  vi.stubGlobal(
    'BroadcastChannel',
    class extends EventTarget {
      postMessage = vi.fn();
    },
  );
  return {
    local,
    isAskingToLeave: () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true })),
    /** Makes IndexedDB refuse new data, until the returned function is called. */
    fill(): () => void {
      const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
        throw new DOMException('no room', 'QuotaExceededError');
      });
      onTestFinished(() => put.mockRestore());
      return () => put.mockRestore();
    },
  };
}
