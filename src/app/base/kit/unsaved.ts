import { create } from 'zustand';
import { pageClock } from './pageClock.ts';

/** Tries to store something again, and returns whether that worked. */
type Retry = () => boolean | Promise<boolean>;

interface Unsaved {
  readonly retry: Retry;
  readonly matters: () => boolean;
  readonly isRefused: boolean;
}

const unsaved = new Map<string, Unsaved>();

/** Is true while the page has work that the browser has refused to store. */
export const useUnsavedWork = create(() => false);

function flag(): void {
  const isLosable = [...unsaved.values()].some(({ isRefused, matters }) => isRefused && matters());
  useUnsavedWork.setState(isLosable, true);
}

/** The page goes on running until the next one has arrived, usually within this time, ms. */
const UNLOADING_MS = 3000;

let unloadingUntil = 0;

/** Waits while the page may end at any moment, for a change that must not be cut short. No event says that it stays. */
export async function waitIfUnloading(): Promise<void> {
  const rest = unloadingUntil - pageClock.now();
  if (rest > 0) await new Promise<void>((resolve) => pageClock.after(rest, resolve));
}

function askBeforeLeaving(event: BeforeUnloadEvent): void {
  unloadingUntil = pageClock.now() + UNLOADING_MS;
  if ([...unsaved.values()].some(({ matters }) => matters())) event.preventDefault();
}

const leavingListeners = new Set<() => void>([() => void storeUnsaved()]);

function saveNow({ type }: Event): void {
  if (type === 'visibilitychange' && !document.hidden) return;
  for (const save of leavingListeners) save();
}

function listen(): void {
  globalThis.addEventListener?.('beforeunload', askBeforeLeaving);
  // iOS never fires `beforeunload`, and may discard a hidden page without any further event.
  globalThis.addEventListener?.('pagehide', saveNow);
  globalThis.document?.addEventListener('visibilitychange', saveNow);
}

/** Calls `save` whenever the page is hidden or left, since it may never run again. */
export function saveBeforeLeaving(save: () => void): void {
  leavingListeners.add(save);
  listen();
}

function mark(name: string, work: Unsaved): void {
  unsaved.set(name, work);
  listen();
  flag();
}

/** Records work that is on its way to storage. Until it is there, leaving the page asks first if it `matters`. */
export function markSaving(name: string, retry: Retry, matters: () => boolean): void {
  mark(name, { retry, matters, isRefused: unsaved.get(name)?.isRefused ?? false });
}

/** Like `markSaving`, for work that the browser has refused to store. The page also shows that. */
export function markUnsaved(name: string, retry: Retry, matters = (): boolean => true): void {
  mark(name, { retry, matters, isRefused: true });
}

/** Records that the browser has stored this work. */
export function markSaved(name: string): void {
  unsaved.delete(name);
  flag();
}

/** Tries to store all unsaved work. Resolves to whether the browser took everything. */
export async function storeUnsaved(): Promise<boolean> {
  return (await Promise.all([...unsaved.values()].map(async ({ retry }) => retry()))).every(
    Boolean,
  );
}
