import { storage } from '../../../base/kit/storage.ts';

const KEY = 'kubarium.draft.1';

/** Returns what was typed last in the lesson editor. */
export function storedDraft(): string | undefined {
  return storage.read(KEY) ?? undefined;
}

export function storeDraft(text: string): void {
  storage.write(KEY, text);
}
