import { useEffect, useRef } from 'react';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useDiagramOpen } from '../../../base/stores/draftStore.ts';
import type { CheckedText } from '../diagnostics/followText.ts';
import { DraftFollower } from './DraftFollower.ts';

/** Follows the active file with its draft, while the diagram is open. */
export function Drafting({ checked }: { checked: CheckedText }) {
  const isOpen = useDiagramOpen();
  const follower = useRef<DraftFollower>(undefined);
  useEffect(() => {
    const made = (follower.current = isOpen ? new DraftFollower(pageClock) : undefined);
    return () => made?.stop();
  }, [isOpen]);
  useEffect(() => {
    follower.current?.take(checked);
  }, [checked, isOpen]);
  return null;
}
