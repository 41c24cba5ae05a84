import { pageClock } from './pageClock.ts';

/** Time within which a closing page releases its visit, ms. A live page responds sooner. */
const PATIENCE_MS = 2000;

const nameOf = (visit: string): string => `kubarium.visit.${visit}`;

/** The channel on which a page checks whether another one holds a visit. */
const channel =
  typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel('kubarium.visits');

let held = '';
let release: (() => void) | undefined;
channel?.addEventListener('message', ({ data }: MessageEvent<{ has?: string; asks?: string }>) => {
  if (data.asks !== undefined && data.asks === held) channel.postMessage({ has: held });
});

/** Holds a visit until the page is closed or holds another. Returns whether it was free. */
async function hold(visit: string, options: LockOptions): Promise<boolean> {
  return new Promise((resolve) => {
    const taken = (lock: Lock | null): Promise<void> | undefined => {
      if (lock) {
        release?.();
        held = visit;
      }
      resolve(lock !== null);
      return lock ? new Promise((end) => (release = end)) : undefined;
    };
    navigator.locks.request(nameOf(visit), options, taken).catch(() => resolve(false));
  });
}

/** Takes a visit if no other page has it. Without locks every visit seems to be taken. */
export async function claimFree(visit: string): Promise<boolean> {
  return 'locks' in navigator && hold(visit, { ifAvailable: true });
}

/**
 * Claims the visit that this tab had before a reload; the old page may still be unloading. Returns
 * false when another tab holds it, which means this tab is a duplicate.
 */
export async function claimOwn(visit: string): Promise<boolean> {
  if (!('locks' in navigator)) return true;
  const another = new AbortController();
  const answer = ({ data }: MessageEvent<{ has?: string }>): void => {
    if (data.has === visit) another.abort();
  };
  channel?.addEventListener('message', answer);
  channel?.postMessage({ asks: visit });
  const cancel = pageClock.after(PATIENCE_MS, () => another.abort());
  const free = await hold(visit, { signal: another.signal });
  cancel();
  channel?.removeEventListener('message', answer);
  return free;
}

/** Returns visits that open tabs have. */
export async function heldVisits(): Promise<ReadonlySet<string>> {
  if (!('locks' in navigator)) return new Set();
  // A browser that blocks site data also rejects this.
  const { held = [] } = await navigator.locks.query().catch((): LockManagerSnapshot => ({}));
  return new Set(held.map((l) => (l.name ?? '').slice(nameOf('').length)));
}
