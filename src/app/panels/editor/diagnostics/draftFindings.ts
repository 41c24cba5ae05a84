import { create } from 'zustand';
import type { Rejection } from '../../../base/stores/rejections.ts';
import type { Diagnostic } from './Diagnostic.ts';

/** What the code of drafts, which most lessons never load, adds to the list. */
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

/** The whole list, from which a draft takes the numbers of its rejections. */
export const useListed = create<readonly Diagnostic[]>(() => []);

/** Records the list that is shown. */
export function setListed(diagnostics: readonly Diagnostic[]): void {
  useListed.setState(diagnostics, true);
}
