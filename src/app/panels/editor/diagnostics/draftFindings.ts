import { create } from 'zustand';
import type { Rejection } from '../../../base/stores/rejections.ts';
import type { Diagnostic } from './Diagnostic.ts';

/** What the code of drafts, which a lesson never loads, adds to the list. */
export interface DraftFindings {
  readonly notes: readonly Diagnostic[];
  /** While a draft is shown, these take the place of the cluster's. */
  readonly draft?: {
    readonly rejections: readonly Rejection[];
    readonly problems: readonly Diagnostic[];
    readonly problemCount: number;
  };
}

export const NO_FINDINGS: DraftFindings = { notes: [] };

export const useDraftFindings = create<DraftFindings>(() => NO_FINDINGS);

/** Replaces them. */
export function setDraftFindings(findings: DraftFindings): void {
  useDraftFindings.setState(findings, true);
}
