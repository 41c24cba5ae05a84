import { useEffect } from 'react';
import { useOpenItem } from '../../../base/item/itemStore.ts';
import { isMoving } from '../../../base/item/OpenItem.ts';
import { handedIn } from '../../../base/session/handedIn.ts';

/** Has the page prepare what a URL names, because the learner is likely to go there next. */
export function useExpectedMove(url: string | undefined): void {
  const isBusy = useOpenItem(isMoving);
  useEffect(() => {
    return url && !isBusy ? handedIn().expectMove(url) : undefined;
  }, [url, isBusy]);
}
