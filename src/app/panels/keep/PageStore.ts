import type { EditorFile } from '../../base/stores/editorStore.ts';
import type { TerminalFiles } from '../../base/stores/terminalFiles.ts';
import type { WorkContents } from '../../base/stores/visitStore.ts';
import type { SavedHues } from '../../base/stores/workloads.ts';
import type { Work } from '../../base/stores/workStore.ts';

/** Version of the database's layout; see `src/worker/FORMATS.md`. */
const VERSION = 1;

const NAME = 'kubarium-pages';

/** A visit: a tab with its clusters and files, from its beginning until it was closed last. */
export interface VisitRow {
  readonly id: string;
  /** When it was written last, ms since the Unix epoch. */
  readonly at: number;
  /** It holds work of the user's, so only the user can delete it. */
  readonly touched: boolean;
  /** What that work is. Releases up to 1.0.0 did not record this. */
  readonly work?: Work;
  /** What is in it, to list it while it has no name. */
  readonly summary?: string;
  readonly contents?: WorkContents | undefined;
  /** A link began it. */
  readonly isLinked?: boolean;
  /** It is a copy of a lesson's or a lecture's cluster that was not opened since. */
  readonly isFromLesson?: boolean;
  /** Address of what is selected, or ''. */
  readonly selected: string;
  /** Lines typed in the terminal, oldest first. */
  readonly history: readonly string[];
  /** By profile, where another namespace than `default` was chosen. */
  readonly namespaces: Readonly<Record<string, string>>;
  /** The workloads' colours. Releases up to 1.0.0 did not record them. */
  readonly hues?: SavedHues;
}

/** The editor's files, and those of the terminal. */
export interface FilesRow {
  readonly files: readonly EditorFile[];
  readonly active: number;
  readonly aside?: readonly EditorFile[] | undefined;
  readonly binaries?: ReadonlyMap<string, string>;
  readonly terminal?: TerminalFiles;
}

function done<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(request.error ?? new Error('no answer')));
  });
}

/** The browser's database of visits, used by the page; the worker keeps their clusters. */
export class PageStore {
  readonly #db: IDBDatabase;

  private constructor(db: IDBDatabase) {
    this.#db = db;
    // A newer version of the page needs to change the layout.
    db.addEventListener('versionchange', () => db.close());
  }

  /** Opens the database. Rejects when the browser forbids it. */
  static async open(): Promise<PageStore> {
    const request = window.indexedDB.open(NAME, VERSION);
    request.addEventListener('upgradeneeded', () => {
      request.result.createObjectStore('visits', { keyPath: 'id' });
      request.result.createObjectStore('files');
    });
    return new PageStore(await done(request));
  }

  async visits(): Promise<readonly VisitRow[]> {
    return done(this.#db.transaction('visits').objectStore('visits').getAll());
  }

  async files(visit: string): Promise<FilesRow | undefined> {
    return done(this.#db.transaction('files').objectStore('files').get(visit));
  }

  /** Writes all of these visits or none. One without files keeps those that it has. */
  async write(visits: readonly (readonly [VisitRow, (FilesRow | undefined)?])[]): Promise<void> {
    const t = this.#db.transaction(['visits', 'files'], 'readwrite');
    for (const [visit, files] of visits) {
      t.objectStore('visits').put(visit);
      if (files) t.objectStore('files').put(files, visit.id);
    }
    return ended(t);
  }

  async remove(visits: readonly string[]): Promise<void> {
    const t = this.#db.transaction(['visits', 'files'], 'readwrite');
    for (const id of visits) {
      t.objectStore('visits').delete(id);
      t.objectStore('files').delete(id);
    }
    return ended(t);
  }
}

function ended(t: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(t.error ?? new Error('the transaction ended'));
    t.addEventListener('complete', () => resolve());
    t.addEventListener('abort', fail);
    t.addEventListener('error', fail);
  });
}
