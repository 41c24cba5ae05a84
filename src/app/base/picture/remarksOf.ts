import { plainTitle } from '../kit/plainTitle.ts';
import type { Remarks } from './Remarks.ts';
import type { ViewFields } from './ViewProps.ts';

/** Returns a picture's remarks in the page's language. */
export function remarksOf({ remarks }: ViewFields): Remarks {
  return new Map(Object.entries(remarks).map(([key, text]) => [key, plainTitle(text)]));
}
