import { KEYS } from '../../base/kit/keys.ts';

/** Returns the keys that lead back from live use. Present has the clicker's keys. */
export function keysBack(isPresenting: boolean): readonly string[] {
  const taken = isPresenting ? Object.values<readonly string[]>(KEYS.presenter).flat() : [];
  return KEYS.live.back.filter((key) => !taken.includes(key));
}

/** Returns the key that opens the live cluster. In slides that an article has opened, Escape returns to it. */
export function keyToLive(isFromArticle: boolean): string {
  return KEYS.lecture.live[isFromArticle ? 1 : 0];
}
