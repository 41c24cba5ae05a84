import { create } from 'zustand';
import type { Position } from '../../../../kubectl/manifest/positionOf.ts';
import type { Finding } from '../../../../protocol/problems.ts';

/** The field of a problem in the active file. */
export interface Underline extends Position, Pick<Finding, 'tone'> {
  readonly n: number;
  readonly sentence: string;
}

export const useUnderlines = create<readonly Underline[]>(() => []);

/** Underlines the fields of problems in the active file. */
export function setUnderlines(underlines: readonly Underline[]): void {
  useUnderlines.setState(underlines, true);
}
