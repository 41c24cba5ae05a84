import { createHash } from 'node:crypto';

/** `npm test` replays the sample of a slow collection of recordings, and the long tests the rest. */
export type RecordedPart = 'all' | 'sample' | 'rest';

const SAMPLED_ONE_IN = 8;

/** Returns whether a case belongs to a part. Adding a case does not move the others. */
export function isInPart(name: string, part: RecordedPart): boolean {
  const isSampled = createHash('sha256').update(name).digest()[0]! % SAMPLED_ONE_IN === 0;
  return part === 'all' || isSampled === (part === 'sample');
}
