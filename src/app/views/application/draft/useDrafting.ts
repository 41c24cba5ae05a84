import { useEffect, useMemo, useState } from 'react';
import { objectAddress } from '../../../../protocol/objectAddress.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { type Draft, shownDraft, useDraft } from '../../../base/stores/draftStore.ts';
import { useProjectAddress } from '../../../base/stores/lessonStore.ts';
import { useApplying } from '../../../panels/editor/apply/applying.ts';
import type { Drafting } from '../diagram/states.ts';
import { useDraftCode } from './useDraftCode.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';

/** The diagram's facts can be this much later than the last response to Apply, ms. */
const FACTS_LAG_MS = 1_000;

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

/** Returns whether objects of an Apply may still be missing from the facts. */
function useAwaiting(isApplying: boolean): boolean {
  const [isAwaiting, setAwaiting] = useState(false);
  if (isApplying && !isAwaiting) setAwaiting(true);
  useEffect(() => {
    return isAwaiting && !isApplying
      ? pageClock.after(FACTS_LAG_MS, () => setAwaiting(false))
      : undefined;
  }, [isAwaiting, isApplying]);
  return isAwaiting;
}

/** Returns the draft that shares the layout of the live diagram. */
export function useDrafting(): Drafting | undefined {
  const open = useDraft((s) => s.draft);
  const isApplying = useApplying((s) => s.pending);
  const unshown = useAwaiting(isApplying) ? 'applying' : open ? 'hidden' : 'applied';
  const is = useDraft((s) => (shownDraft(s) ? 'shown' : unshown));
  const applied = useApplied(open, isApplying);
  const source = open ?? applied;
  const code = useDraftCode(source !== undefined);
  // A lesson that opens its page through a port-forward needs no room for an Ingress.
  const grows = useProjectAddress((address) => !objectAddress(address));
  const draft = useMemo(() => {
    const drawn = source && code?.drawnDraft(source);
    return drawn && { ...drawn, isFirst: drawn.isFirst && grows };
  }, [source, code, grows]);
  return useMemo(() => draft && { draft, is }, [draft, is]);
}
