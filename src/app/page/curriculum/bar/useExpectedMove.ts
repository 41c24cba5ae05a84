import { useEffect } from 'react';
import { useMoves } from '../../../base/stores/moveStore.ts';
import { handedIn } from '../../../base/session/handedIn.ts';

/** Has the page prepare what a URL names, because the learner is likely to go there next. */
export function useExpectedMove(url: string | undefined): void {
  const isMoving = useMoves((moves) => moves.isMoving);
  useEffect(() => {
    return url && !isMoving ? handedIn().expectMove(url) : undefined;
  }, [url, isMoving]);
}
