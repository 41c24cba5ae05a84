import { readOpenItem, send, useOpenItem, whenOpenItem } from '../../../base/item/itemStore.ts';
import { isInFrame, isMoving } from '../../../base/item/OpenItem.ts';
import type { Move, Way } from '../../../base/item/OpenItem.ts';
import { classifyUrl } from '../../../base/link/destinations.ts';
import { returnOfEntry } from '../../../base/link/returnTo.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { movedUrl } from './movedUrl.ts';

useOpenItem.subscribe((open) => {
  if (isMoving(open)) document.body.setAttribute('aria-busy', 'true');
  else document.body.removeAttribute('aria-busy');
});

/** Resolves when the item of the last move is shown. It is undefined if no move is under way. */
export function moveUnderWay(): Promise<void> | undefined {
  return isMoving(readOpenItem()) ? whenOpenItem((open) => !isMoving(open)) : undefined;
}

/** Opens what a URL names in the running page. A later move takes the place of one that is under way. */
export async function moveTo(to: string, way: Way = 'link'): Promise<void> {
  const url = movedUrl(to, way);
  const move: Move = {
    url,
    to: classifyUrl(url).destination,
    way,
    isLookup: way === 'lookup' || (way === 'history' && returnOfEntry() !== undefined),
  };
  if (handedIn().isBlock && way === 'link' && !isInFrame(move.to))
    window.open(to, '_blank', 'noopener');
  else await send({ type: 'requested', move });
}
