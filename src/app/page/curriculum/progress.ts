import * as v from 'valibot';
import { create } from 'zustand';
import type { Progress } from '../../../course/lessons/Progress.ts';
import { idsOf, mergeProgress, PROGRESS, writeProgress } from '../../../course/lessons/Progress.ts';
import { documentsOf, keepInTrash } from '../../base/documents/documents.ts';
import { textDocument } from '../../base/documents/kinds.ts';
import type {
  NewDocument,
  RemovalReason,
  SavedDocument,
} from '../../base/documents/SavedDocument.ts';
import { askForPersistence, storage } from '../../base/kit/storage.ts';
import { newId } from '../../base/kit/newId.ts';
import { markSaved, markUnsaved } from '../../base/kit/unsaved.ts';
import {
  NO_PROGRESS,
  readStoredProgress,
  storedVersion,
  writeStoredProgress,
} from './storedProgress.ts';

/** The lesson that each of the last visits has open. */
export const ATTEMPTS_KEY = 'kubarium.attempts.1';

/** The lessons that can be continued. */
export const UNFINISHED_KEY = 'kubarium.unfinished.1';

/** An entry under `ATTEMPTS_KEY` or `UNFINISHED_KEY`. */
export interface OfLearner {
  /** The ID of its learner's progress. It is set when someone else takes over the browser. */
  readonly learner?: string | undefined;
}

/** The visitor's progress, stored in the browser. */
export const useProgress = create<Progress>(() => NO_PROGRESS);

/** Progress from a file, shown before it is added to the visitor's own. */
export const useImported = create<Progress | undefined>(() => undefined);

let knownVersion: string | undefined;
let displaced: Progress | undefined;

/** A tab can miss the events of others, and must not write its old progress over theirs. */
function latestProgress(): Progress {
  const version = storedVersion();
  if (version !== knownVersion) {
    knownVersion = version;
    const stored = readStoredProgress();
    ({ displaced } = stored);
    useProgress.setState(stored.progress, true);
  }
  return useProgress.getState();
}

for (const type of ['storage', 'pageshow']) window.addEventListener(type, latestProgress);

function storeProgress(): boolean {
  if (displaced) keepProgressInTrash(displaced, 'replaced');
  displaced = undefined;
  const isStored = writeStoredProgress(useProgress.getState());
  knownVersion = storedVersion();
  if (isStored) markSaved('progress');
  else markUnsaved('progress', storeProgress);
  return isStored;
}

/** Replaces all of the progress. */
export function replaceProgress(progress: Progress): void {
  useProgress.setState({ ...progress, id: progress.id ?? newId() }, true);
  storeProgress();
}

/** Replaces parts of the progress. */
export function setProgress(parts: Partial<Progress>): void {
  replaceProgress({ ...latestProgress(), ...parts });
}

// Progress from an earlier release needs an ID before it is exported, and a displaced one belongs in the trash.
const atLoad = latestProgress();
if (displaced || (!atLoad.id && atLoad.done.length > 0)) setProgress({});

/** Adds tasks or exams to the progress. */
export function addProgress(added: Partial<Progress>): void {
  void askForPersistence();
  replaceProgress(mergeProgress(latestProgress(), added));
}

/** Records the first guess at a question. Call it at once, and again when the result is known. */
export function recordFirstGuess(key: string, chosen: string | undefined, result?: string): void {
  const first = latestProgress().guesses[key];
  const option = first?.chosen ?? chosen;
  const isNews = !first || (first.result === undefined && result !== undefined);
  if (option !== undefined && isNews)
    addProgress({ guesses: { [key]: { chosen: option, result } } });
}

/** Returns a progress as a document, or undefined if it is empty. */
export function progressDocument(progress = useProgress.getState()): NewDocument | undefined {
  const { name, done, exams, seen, guesses } = progress;
  // Written files belong to the progress's ID, which must travel with them.
  const projects = documentsOf('project').filter(({ key }) =>
    idsOf(progress).some((id) => key.startsWith(`${id}/`)),
  );
  const lists = [done, exams, seen, Object.keys(guesses), projects];
  if (name === '' && lists.every((list) => list.length === 0)) return undefined;
  const text = writeProgress(v.parse(PROGRESS, progress));
  return textDocument({ kind: 'progress', key: name, name }, text);
}

/** Puts a copy of a progress in the trash unless it is empty, and returns that entry. */
export function keepProgressInTrash(
  progress: Progress,
  reason: RemovalReason,
): SavedDocument | undefined {
  const document = progressDocument(progress);
  return document && keepInTrash(document, reason);
}

/** Returns whether a stored attempt is that of the person who uses the browser now. */
export function isOfCurrentLearner({ learner }: OfLearner): boolean {
  return learner === undefined || idsOf(useProgress.getState()).includes(learner);
}

/** Moves the progress to the trash, and returns that entry. The next learner gets clean lessons. */
export function trashProgress(next = NO_PROGRESS): SavedDocument | undefined {
  const own = latestProgress();
  for (const key of [ATTEMPTS_KEY, UNFINISHED_KEY]) {
    const attempts = storage.readJson(key);
    if (!Array.isArray(attempts)) continue;
    storage.write(key, JSON.stringify(attempts.map((one) => ({ learner: own.id ?? '', ...one }))));
  }
  const trashed = keepProgressInTrash(own, next === NO_PROGRESS ? 'deleted' : 'replaced');
  replaceProgress(next);
  return trashed;
}

/** Shows progress from a file in place of the visitor's own; undefined closes it. */
export function showImported(progress: Progress | undefined): void {
  useImported.setState(progress, true);
}
