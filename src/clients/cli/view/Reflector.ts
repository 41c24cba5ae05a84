import type { Stored } from '../../../worker/read/ObjectSource.ts';
import type { WatchedSource } from '../../../worker/real/WatchedSource.ts';
import { keptForm } from './keptForm.ts';
import type { ReadClient } from './ReadClient.ts';
import { StatusError } from './ReadClient.ts';
import type { Watched } from './resources.ts';

const PAGE = 500;

/** An API server that starts refuses everyone until it has read its roles. After an outage, a refusal counts when it has come this often. */
const REFUSALS = 3;

/** The waits of a reflector, ms. */
export interface Waits {
  /** The server ends a watch after this time; one that is silent for a quarter longer has stalled. */
  readonly watch: number;
  /** For each page of a list. */
  readonly list: number;
  /** The first wait after a failure, which doubles up to the second. */
  readonly backOff: readonly [first: number, most: number];
  /** Before a forbidden or absent resource is asked for again. */
  readonly refusal: number;
}

/** What a reflector works with. */
export interface ReflectorParts {
  readonly client: Pick<ReadClient, 'text' | 'lines'>;
  readonly source: WatchedSource;
  /** '' for all. */
  readonly namespace: string;
  readonly waits: Waits;
  /** A longer list is not kept. */
  readonly limit: number;
  /** Waits, at most until the signal. */
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>;
  readonly onState: () => void;
}

interface List {
  readonly items?: readonly Stored[] | null;
  readonly metadata?: {
    readonly resourceVersion?: string;
    readonly continue?: string;
    readonly remainingItemCount?: number;
  };
}

interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: Stored & { readonly code?: number; readonly message?: string };
}

class TooMany extends Error {}

/** Parses an answer. A parser's message would quote it, and it may hold a Secret. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new Error('the answer is not JSON');
  }
}

/** Keeps one resource of a source equal to the server's, by list and watch. */
export class Reflector {
  readonly of: Watched;
  /** A resource that the server does not have is `current`, and empty. */
  state: 'waiting' | 'current' | 'forbidden' | 'tooMany' | 'failing' = 'waiting';
  /** The source has its objects, if only old ones. */
  isListed = false;
  error = '';
  /** The HTTP status of the last failure, or 0. */
  code = 0;
  readonly #parts: ReflectorParts;
  readonly #stop = new AbortController();
  #apiVersion = '';
  #version = '';
  #refusals = 0;
  #attempt = new AbortController();

  constructor(of: Watched, parts: ReflectorParts) {
    this.of = of;
    this.#parts = parts;
  }

  /** Lists once. Returns whether the resource can be watched. */
  async list(): Promise<boolean> {
    try {
      const objects = await this.#listServed();
      this.#parts.source.replace(this.of.resource, objects ?? []);
      this.#become('current');
      return objects !== undefined;
    } catch (error) {
      this.#fail(error);
      return false;
    }
  }

  /** Lists and watches until `close`. After every failure it lists again: the server may be another. */
  async run(): Promise<void> {
    const { sleep, waits } = this.#parts;
    const { signal } = this.#stop;
    const [first, most] = waits.backOff;
    for (let wait = first; !signal.aborted; wait = Math.min(2 * wait, most)) {
      this.#attempt = new AbortController();
      const isWatched = await this.list();
      if (isWatched) await this.#watch(() => (wait = first));
      await sleep(isWatched || this.state === 'failing' ? wait : waits.refusal, signal);
    }
  }

  /** Ends the open request, as a failure. */
  interrupt(): void {
    this.#attempt.abort();
  }

  close(): void {
    this.#stop.abort();
    this.interrupt();
  }

  get #path(): string {
    const { namespace } = this.#parts;
    const base = this.#apiVersion === 'v1' ? '/api' : '/apis';
    const scope = namespace === '' || this.of.isGlobal ? '' : `/namespaces/${namespace}`;
    return `${base}/${this.#apiVersion}${scope}/${this.of.plural}`;
  }

  async #listServed(): Promise<readonly Stored[] | undefined> {
    for (const apiVersion of this.of.apiVersions) {
      this.#apiVersion = apiVersion;
      try {
        return await this.#pages().catch((error: unknown) => this.#explain(error));
      } catch (error) {
        if (!(error instanceof StatusError) || error.code !== 404 || apiVersion === 'v1')
          throw error;
      }
    }
    return undefined;
  }

  /** A server also refuses a custom resource that it does not have. Its discovery then answers 404. */
  async #explain(error: unknown): Promise<never> {
    if (error instanceof StatusError && error.code === 403 && this.of.resource.includes('/')) {
      const { client, waits } = this.#parts;
      const path = `/apis/${this.#apiVersion}`;
      await client.text({ path, idleMs: waits.list, signal: this.#attempt.signal });
    }
    throw error;
  }

  async #pages(): Promise<readonly Stored[]> {
    const { client, waits } = this.#parts;
    const read = { path: this.#path, idleMs: waits.list, signal: this.#attempt.signal };
    const objects: Stored[] = [];
    let token = '';
    do {
      const query = { limit: PAGE, ...(token && { continue: token }) };
      const { items, metadata = {} } = parsed(await client.text({ ...read, query })) as List;
      for (const item of items ?? []) objects.push(keptForm(item, this.#apiVersion, this.of.kind));
      this.#checkSize(objects.length + (metadata.remainingItemCount ?? 0));
      this.#version = metadata.resourceVersion ?? '';
      token = metadata.continue ?? '';
    } while (token !== '');
    return objects;
  }

  async #watch(onProgress: () => void): Promise<void> {
    const { client, waits, sleep } = this.#parts;
    const read = { path: this.#path, idleMs: 1.25 * waits.watch, signal: this.#attempt.signal };
    const always = {
      watch: true,
      allowWatchBookmarks: true,
      timeoutSeconds: Math.ceil(waits.watch / 1000),
    };
    try {
      while (!read.signal.aborted) {
        const query = { ...always, resourceVersion: this.#version };
        const since = Date.now();
        await client.lines({ ...read, query }, (line) => this.#take(parsed(line) as WatchEvent));
        onProgress();
        // A proxy may end every watch at once.
        if (Date.now() - since < waits.backOff[0]) await sleep(waits.backOff[0], read.signal);
      }
    } catch (error) {
      // After 410 the list is due. Without the right to watch, the lists still follow the cluster.
      if (!(error instanceof StatusError) || ![403, 405, 410].includes(error.code))
        this.#fail(error);
    }
  }

  #take({ type, object }: WatchEvent): void {
    if (type === 'ERROR') throw new StatusError(object.code ?? 500, object.message ?? type);
    this.#version = object.metadata?.resourceVersion ?? this.#version;
    if (type === 'BOOKMARK') return;
    const kept = keptForm(object, this.#apiVersion, this.of.kind);
    const { source } = this.#parts;
    source.take(this.of.resource, kept, type === 'DELETED');
    if (type === 'ADDED') this.#checkSize(source.count(this.of.resource, ''));
  }

  #checkSize(count: number): void {
    const { limit } = this.#parts;
    if (count > limit) throw new TooMany(`more than ${limit} ${this.of.plural}`);
  }

  #fail(error: unknown): void {
    if (this.#stop.signal.aborted) return;
    const { message, code } = error as NodeJS.ErrnoException;
    this.code = error instanceof StatusError ? error.code : 0;
    this.#refusals = this.code === 403 ? this.#refusals + 1 : 0;
    const isAfterOutage = this.state === 'failing' && this.isListed;
    const isForbidden = this.#refusals >= (isAfterOutage ? REFUSALS : 1);
    const state = isForbidden ? 'forbidden' : error instanceof TooMany ? 'tooMany' : 'failing';
    if (state !== 'failing' && this.isListed) this.#parts.source.replace(this.of.resource, []);
    this.#become(state, message || code);
  }

  #become(state: Reflector['state'], error = ''): void {
    this.state = state;
    this.error = error;
    if (state === 'current') this.#refusals = 0;
    if (state !== 'failing') this.isListed = state === 'current';
    this.#parts.onState();
  }
}
