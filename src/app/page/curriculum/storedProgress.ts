import * as v from 'valibot';
import type { Progress } from '../../../course/lessons/Progress.ts';
import {
  mergeProgress,
  PROGRESS,
  shareAnId,
  withSplitTasks,
} from '../../../course/lessons/Progress.ts';
import { storage } from '../../base/kit/storage.ts';

// Tabs of releases up to 1.3 read and write the first two keys, and drop the fields that they do not
// know. The third has the whole progress, and they never touch it.

const DONE_KEY = 'kubarium.lessons';
const REST_KEY = 'kubarium.progress.1';
const WHOLE_KEY = 'kubarium.progress.2';

/** The progress of a learner who has done nothing. */
export const NO_PROGRESS = v.parse(PROGRESS, {});

const parsed = (value: unknown): Progress => v.parse(v.fallback(PROGRESS, NO_PROGRESS), value);

/** Returns a text that changes whenever any tab stores something else. */
export function storedVersion(): string {
  return [DONE_KEY, REST_KEY, WHOLE_KEY].map((key) => storage.read(key)).join('\n');
}

/** Returns the stored progress, and in `displaced` one that an older tab has cleared or replaced. */
export function readStoredProgress(): { progress: Progress; displaced?: Progress } {
  const list = storage.readJson(DONE_KEY);
  const rest = storage.readJson(REST_KEY);
  const done = Array.isArray(list) ? list.filter((key) => typeof key === 'string') : [];
  // In the first release this lesson ended one task earlier. It stays finished.
  if (rest === undefined && done.includes('proxy.nftables')) done.push('proxy.userspace');
  const shared = { ...parsed(rest), done };
  const whole = parsed(storage.readJson(WHOLE_KEY));
  const isSameLearner = shared.id === undefined || shareAnId(shared, whole);
  if (!isSameLearner) return { progress: withSplitTasks(shared), displaced: whole };
  const merged = mergeProgress({ ...whole, id: whole.id ?? shared.id }, shared);
  const latest = { name: shared.name || whole.name, place: shared.place ?? whole.place };
  return { progress: { ...merged, ...latest } };
}

/** Stores the progress. Returns whether the browser took it. */
export function writeStoredProgress(progress: Progress): boolean {
  const { done, ...rest } = progress;
  return Object.entries({ [DONE_KEY]: done, [REST_KEY]: rest, [WHOLE_KEY]: progress }).every(
    ([key, value]) => storage.write(key, JSON.stringify(value)),
  );
}
