import { create } from 'zustand';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';

/** The first and the last line of a part of a file. */
export type LineRange = readonly [number, number];

/** What has been written and not applied. */
interface Unapplied {
  /** The ids of the open files that have any such lines. */
  readonly files: readonly number[];
  /** Those of the active file. */
  readonly lines: readonly LineRange[];
}

export const ALL_APPLIED: Unapplied = { files: [], lines: [] };

export const useUnapplied = create<Unapplied>(() => ALL_APPLIED);

/** Replaces the marks, unless they are the same. */
export function setUnapplied(unapplied: Unapplied): void {
  if (!equalJson(unapplied, useUnapplied.getState())) useUnapplied.setState(unapplied);
}
