import { create } from 'zustand';
import type { Position } from '../../../../clients/kubectl/manifest/positionOf.ts';
import type { Finding } from '../../../../protocol/problems.ts';

/** The place of a diagnostic in the active file. */
export interface Underline extends Position, Pick<Finding, 'tone'> {
  readonly number: number | undefined;
  /** The columns by which the line must move to the right. */
  readonly shift: number | undefined;
  readonly sentence: string;
}

export const useUnderlines = create<readonly Underline[]>(() => []);

/** Replaces the underlines in the active file. */
export function setUnderlines(underlines: readonly Underline[]): void {
  useUnderlines.setState(underlines, true);
}
