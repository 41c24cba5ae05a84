import { KEYS } from '../../base/kit/keys.ts';

/** Returns the key that opens the live cluster. In slides that an article has opened, Escape returns to it. */
export function keyToLive(isFromArticle: boolean): string {
  return KEYS.lecture.live[isFromArticle ? 1 : 0];
}
