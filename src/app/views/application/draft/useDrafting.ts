import { useMemo, useState } from 'react';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { type Draft, useDraft } from '../../../base/stores/draftStore.ts';
import { useApplying } from '../../../panels/editor/apply/applying.ts';
import type { Drafting } from '../diagram/states.ts';
import { useDraftCode } from './useDraftCode.ts';

interface Applied {
  readonly draft: Draft;
  readonly epoch: number;
  /** When the action before Apply began, and then also Apply itself. */
  readonly actions: readonly number[];
}

/** Returns the draft that was applied, until the next action. Its Pods and calls come long after the responses. */
function useApplied(draft: Draft | undefined, isApplying: boolean): Draft | undefined {
  const at = useApplication((s) => s.action?.effects.at ?? 0);
  const epoch = useCluster((s) => s.epoch);
  const [applied, setApplied] = useState<Applied>();
  if (draft && isApplying) {
    if (applied?.draft !== draft) setApplied({ draft, epoch, actions: [at] });
  } else if (applied && (applied.epoch !== epoch || (draft && draft !== applied.draft))) {
    setApplied(undefined);
  } else if (applied && !applied.actions.includes(at)) {
    setApplied(
      applied.actions.length > 1 ? undefined : { ...applied, actions: [...applied.actions, at] },
    );
  }
  return applied?.draft;
}

/** Returns the draft that shares the layout of the live diagram. */
export function useDrafting(): Drafting | undefined {
  const open = useDraft((s) => s.draft);
  const isApplying = useApplying((s) => s.pending);
  const unshown = isApplying ? 'applying' : 'hidden';
  const is = useDraft((s) => (s.draft ? (s.shows === 'draft' ? 'shown' : unshown) : 'applied'));
  const applied = useApplied(open, isApplying);
  const source = open ?? applied;
  const code = useDraftCode(source !== undefined);
  const draft = useMemo(() => source && code?.drawnDraft(source), [source, code]);
  return useMemo(() => draft && { draft, is }, [draft, is]);
}
