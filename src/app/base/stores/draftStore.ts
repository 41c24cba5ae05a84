import { create } from 'zustand';
import type { ForkResult } from '../../../protocol/draft.ts';

/** A new object that lacks a required field. Its name in the key is '' if it has none yet. */
export interface UnfinishedObject {
  readonly key: string;
  /** The field's own name: `containers`. */
  readonly needs: string;
}

/** What Apply would make of a file. */
export interface Draft extends ForkResult {
  readonly unfinished: readonly UnfinishedObject[];
  /** By key, the key that the same document had in the previous draft, if that was another. */
  readonly renamed: Readonly<Record<string, string>>;
}

interface DraftState {
  /** The newest draft of the open file. It stays while Now is shown, so that both share a layout. */
  readonly draft: Draft | undefined;
  readonly shows: 'now' | 'draft';
  /** The numbers that the editor's list has given to the rejections of objects, by key. */
  readonly rejectionNumbers: Readonly<Record<string, number>>;
}

export const useDraft = create<DraftState>(() => ({
  draft: undefined,
  shows: 'now',
  rejectionNumbers: {},
}));

/** Returns the draft if it is drawn in place of the cluster. */
export const shownDraft = ({ draft, shows }: DraftState): Draft | undefined =>
  shows === 'draft' ? draft : undefined;

/** Shows the cluster until the next edit. */
export function showNow(): void {
  useDraft.setState({ shows: 'now' });
}
