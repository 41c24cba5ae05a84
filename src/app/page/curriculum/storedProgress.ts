import * as v from 'valibot';
import type { Progress } from '../../../course/lessons/Progress.ts';
import {
  mergeProgress,
  PROGRESS,
  shareAnId,
  withSplitTasks,
} from '../../../course/lessons/Progress.ts';
import { storage } from '../../base/kit/storage.ts';

const KEY = 'kubarium.progress.2';

/** Releases up to 1.5 stored the tasks and the rest under these keys. Those up to 1.3 had no other. */
const DONE_KEY = 'kubarium.lessons';
const REST_KEY = 'kubarium.progress.1';
const MOVED_KEY = `${REST_KEY}.moved`;

/** The progress of a learner who has done nothing. */
export const NO_PROGRESS = v.parse(PROGRESS, {});

const parsed = (value: unknown): Progress => v.parse(v.fallback(PROGRESS, NO_PROGRESS), value);

/** Returns a text that changes whenever any tab stores something else. */
export function storedVersion(): string {
  return [KEY, DONE_KEY, REST_KEY].map((key) => storage.read(key)).join('\n');
}

function readFormerProgress(isMoved: boolean): Progress {
  const rest = storage.readJson(REST_KEY);
  // The tasks under the key without a prefix are never removed, and must count only once.
  if (rest === undefined && isMoved) return NO_PROGRESS;
  const list = storage.readJson(DONE_KEY);
  const done = Array.isArray(list) ? list.filter((key) => typeof key === 'string') : [];
  // In the first release this lesson ended one task earlier. It stays finished.
  if (rest === undefined && done.includes('proxy.nftables')) done.push('proxy.userspace');
  return withSplitTasks({ ...parsed(rest), done });
}

/** Returns the stored progress. If the former keys have that of another learner, one of the two is `displaced`. */
export function readStoredProgress(): { progress: Progress; displaced?: Progress } {
  const isMoved = storage.read(MOVED_KEY) !== null;
  const [own, former] = [parsed(storage.readJson(KEY)), readFormerProgress(isMoved)];
  // After the move, an old tab finds no progress and begins one under a new ID, which must not take over.
  if (own.id && former.id && !shareAnId(own, former))
    return isMoved ? { progress: own, displaced: former } : { progress: former, displaced: own };
  const merged = mergeProgress({ ...own, id: own.id ?? former.id }, former);
  const latest = { name: former.name || own.name, place: former.place ?? own.place };
  return { progress: { ...merged, ...latest } };
}

/** Stores the progress, and then removes the former keys. Returns whether the browser took it. */
export function writeStoredProgress(progress: Progress): boolean {
  if (!storage.write(KEY, JSON.stringify(progress))) return false;
  for (const key of [DONE_KEY, REST_KEY]) storage.remove(key);
  storage.write(MOVED_KEY, '1');
  return true;
}
