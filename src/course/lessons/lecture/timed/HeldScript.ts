import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import type { Transport } from '../../../../clients/kubectl/client/Transport.ts';
import type {
  KubeRequest,
  KubeResponse,
  KubeWatchEvent,
} from '../../../../engine/kubectl/KubeRequest.ts';
import { forgetKinds } from '../../../../clients/kubectl/resources/customKinds.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import type { Script } from '../../../../protocol/Script.ts';
import { pageConfig } from '../../../../clients/terminal/pageConfig.ts';
import type { ObjectCall } from './ObjectCall.ts';
import { objectCall } from './ObjectCall.ts';

/** A watch that a script wants to open. */
export interface HeldWatch {
  readonly request: KubeRequest;
  readonly deliver: (event: KubeWatchEvent) => void;
  /** Reports that the watch was closed. Unless the script asked for that, it counts as Ctrl+C. */
  readonly closed: () => void;
  readonly isWanted: () => boolean;
}

/** What a script wants to send next. */
export type Held =
  | {
      readonly is: 'request';
      readonly request: KubeRequest;
      readonly respond: (response: KubeResponse) => void;
    }
  | { readonly is: 'open' | 'cancel'; readonly watch: HeldWatch };

const OUTPUT_MAX = 20_000;
/** Real time for which a script may compute or load code without sending anything, ms. */
const SILENCE_MAX_MS = 30_000;

/**
 * Runs a command line or an Apply, and holds each of its requests until the owner takes it. All
 * components share one random generator, so only requests at the same instants give the same Pods.
 */
export class HeldScript {
  /** Is undefined until the script has ended by itself. */
  ok: boolean | undefined;
  output = '';
  readonly script: Script;
  readonly calls: ObjectCall[] = [];
  /** The given files that it needs. Those whose content it has not read, as with `rm`, are empty. */
  readonly used = new Map<string, string>();
  /** The files that it has written, by name. */
  readonly written = new Map<string, string>();
  readonly #abort = new AbortController();
  readonly #queue: Held[] = [];
  readonly #watches = new Set<HeldWatch>();
  readonly #sleepers = new Set<{ readonly until: number; readonly wake: () => void }>();
  #now: number;
  #unanswered = 0;
  /** The script has received something, and may not have reacted yet. */
  #isStirred = true;
  #onChange: (() => void) | undefined;

  constructor(script: Script, now: number, order: SendOrder) {
    this.script = script;
    this.#now = now;
    // The requests must not depend on what this browser's kubectl has discovered before.
    forgetKinds();
    const work = script.is === 'line' ? this.#runLine(script, order) : this.#apply(script);
    void work
      .catch((error: Error) => (this.#print(error.message), false))
      .then((ok) => {
        if (!this.#abort.signal.aborted) this.ok = ok;
        this.#onChange?.();
      });
  }

  get hasEnded(): boolean {
    return this.ok !== undefined || this.#abort.signal.aborted;
  }

  /** Returns what the script can send at a time; undefined if it waits for the cluster or has ended. */
  async peek(now: number): Promise<Held | undefined> {
    while (this.#queue.length === 0 && !this.hasEnded) {
      const [sleeper] = [...this.#sleepers].sort((a, b) => a.until - b.until);
      const [watch] = this.#watches;
      if (this.#isStirred) {
        this.#isStirred = false;
        await new Promise((resolve) => setTimeout(resolve));
      } else if (sleeper && sleeper.until <= now) {
        this.#now = Math.max(this.#now, sleeper.until);
        sleeper.wake();
      } else if (watch) return { is: 'cancel', watch };
      else if (sleeper || this.#unanswered > 0) return undefined;
      else await this.#change();
    }
    return this.#queue[0];
  }

  /** Notes that the owner sends what `peek` has returned. */
  take(held: Held, now: number): void {
    this.#now = now;
    if (held === this.#queue[0]) this.#queue.shift();
    if (held.is === 'request') this.#unanswered++;
    else if (held.is === 'open') this.#watches.add(held.watch);
    else this.#watches.delete(held.watch);
  }

  stop(): void {
    this.#abort.abort();
    this.#queue.length = 0;
    this.#onChange?.();
  }

  async #change(): Promise<void> {
    const timer = setTimeout(() => this.stop(), SILENCE_MAX_MS);
    await new Promise<void>((resolve) => (this.#onChange = resolve));
    clearTimeout(timer);
  }

  #hold(held: Held): void {
    if (!this.#abort.signal.aborted) this.#queue.push(held);
    this.#onChange?.();
  }

  readonly #print = (text: string): void => {
    if (!this.#abort.signal.aborted) this.output = (this.output + text).slice(0, OUTPUT_MAX);
  };

  readonly #transport: Transport = {
    now: () => this.#now,
    request: (request) =>
      new Promise((resolve) => {
        const respond = (response: KubeResponse): void => {
          this.calls.push(...objectCall(request, response));
          this.#unanswered--;
          this.#isStirred = true;
          resolve(response);
        };
        this.#hold({ is: 'request', request, respond });
      }),
    watch: (request, onEvent, signal) =>
      new Promise((resolve) => {
        const watch: HeldWatch = {
          request,
          isWanted: () => !signal.aborted,
          deliver: (event) => {
            this.#isStirred = true;
            if (!signal.aborted) onEvent(event);
          },
          closed: () => {
            this.#isStirred = true;
            if (!signal.aborted) this.stop();
            resolve({ code: 200, body: undefined });
          },
        };
        signal.addEventListener('abort', () => {
          if (this.#watches.delete(watch)) this.#hold({ is: 'cancel', watch });
        });
        this.#hold({ is: 'open', watch });
      }),
    sleep: (us, signal) =>
      new Promise((resolve) => {
        if (signal.aborted) return resolve();
        const wake = (): void => {
          signal.removeEventListener('abort', wake);
          this.#sleepers.delete(sleeper);
          this.#isStirred = true;
          resolve();
        };
        const sleeper = { until: this.#now + us, wake };
        this.#sleepers.add(sleeper);
        signal.addEventListener('abort', wake);
        this.#onChange?.();
      }),
  };

  async #apply({ text, namespace }: Script): Promise<boolean> {
    const results = await applyText(text, this.#transport, {
      namespace,
      signal: this.#abort.signal,
      onResult: ({ message }) => this.#print(`${message}\n`),
    });
    return results.every(({ verb }) => verb !== 'failed');
  }

  async #runLine({ text, namespace, files }: Script, order: SendOrder): Promise<boolean> {
    // The shell is a large download, and a lecture can be shown before it has arrived.
    const { Shell } = await import('../../../../clients/terminal/Shell.ts');
    const { written } = this;
    const read = (name: string): string | undefined => {
      if (written.has(name) || !Object.hasOwn(files, name)) return written.get(name);
      if (!this.used.has(name)) this.used.set(name, '');
      return files[name];
    };
    const shell = new Shell(this.#transport, {
      config: pageConfig(namespace),
      files: {
        names: () => [...new Set([...Object.keys(files), ...written.keys()])],
        read,
        onRead: (name, content) => {
          if (this.used.has(name) && content === files[name]) this.used.set(name, content);
        },
        write: (name, content) => void written.set(name, content),
      },
      // A machine's state cannot be held back like a response.
      order: (asked) =>
        ['outsideIP', 'imageNotes', 'imageEntries', 'startRisks'].includes(asked.ask)
          ? order(asked)
          : Promise.reject(new Error('a command with "at" cannot reach the machines')),
    });
    const [out, err] = [this.#print, this.#print];
    const io = { out, err, clear: () => undefined, ask: () => Promise.resolve(undefined) };
    try {
      return (await shell.run(text, io, this.#abort.signal)) === 0;
    } finally {
      shell.close();
    }
  }
}
