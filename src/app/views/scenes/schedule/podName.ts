import type { PodRef } from '../../../../engine/scheduler/why/Finding.ts';
import { shortName } from '../../../base/kit/shortName.ts';

/** Returns a Pod's name without its namespace, shortened to `most` characters. */
export function podName({ key }: PodRef, most = Infinity): string {
  return shortName(key.slice(key.indexOf('/') + 1), most);
}

/** Returns a Pod's namespace. */
export function namespaceIn({ key }: PodRef): string {
  return key.slice(0, key.indexOf('/'));
}
