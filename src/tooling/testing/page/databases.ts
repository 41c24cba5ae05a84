import { IDBFactory } from 'fake-indexeddb';

/** The contents of an object store. */
interface Records {
  readonly name: string;
  readonly keyPath: IDBObjectStore['keyPath'];
  readonly keys: readonly IDBValidKey[];
  readonly values: readonly unknown[];
}

/** The object stores of IndexedDB, by the name of their database. */
export type Databases = ReadonlyMap<string, readonly Records[]>;

function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(request.error!));
  });
}

function readStores(database: IDBDatabase): Promise<Records[]> {
  const names = [...database.objectStoreNames];
  const transaction = database.transaction(names);
  database.close();
  return Promise.all(
    names.map(async (name) => {
      const store = transaction.objectStore(name);
      const [keys, values] = [resultOf(store.getAllKeys()), resultOf(store.getAll())];
      return { name, keyPath: store.keyPath, keys: await keys, values: await values };
    }),
  );
}

/** Connects to all databases. Returns a function that reads them once, without any write that begins after its call. */
export async function openDatabases(): Promise<() => Promise<Databases>> {
  const listed = await indexedDB.databases();
  const all = await Promise.all(listed.map(({ name }) => resultOf(indexedDB.open(name!))));
  return async () =>
    new Map(await Promise.all(all.map(async (one) => [one.name, await readStores(one)] as const)));
}

/** Returns a new `indexedDB` with these contents. */
export async function createDatabases(databases: Databases): Promise<IDBFactory> {
  const factory = new IDBFactory();
  for (const [database, stores] of databases) {
    const request = factory.open(database);
    request.addEventListener('upgradeneeded', () => {
      for (const { name, keyPath, keys, values } of stores) {
        const store = request.result.createObjectStore(name, { keyPath });
        for (const [n, value] of values.entries()) store.put(value, keyPath ? undefined : keys[n]);
      }
    });
    (await resultOf(request)).close();
  }
  return factory;
}
