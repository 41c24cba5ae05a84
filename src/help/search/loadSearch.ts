// oxlint-disable-next-line typescript/triple-slash-reference -- several TypeScript projects import this file
/// <reference path="./virtual.d.ts" />
import type { SearchIndex } from './SearchIndex.ts';

let building: Promise<SearchIndex> | undefined;

/** Downloads the search and builds its index, once. After a failed download, the next call tries again. */
export async function loadSearch(): Promise<SearchIndex> {
  const [code, entries] = await Promise.all([
    import('./SearchIndex.ts'),
    import('virtual:search-entries'),
  ]);
  return (building ??= code.SearchIndex.build(entries.default));
}
