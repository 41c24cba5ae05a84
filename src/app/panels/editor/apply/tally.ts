import type { Verdict } from '../../../base/stores/editorStore.ts';

/** What failed or changed comes first. */
const ORDER = ['failed', 'configured', 'created', 'unchanged'] as const;

/** The number of objects with one result. */
export interface Count {
  readonly verb: (typeof ORDER)[number];
  readonly count: number;
  /** kubectl's line, if this is the only object that the Apply changed or refused. */
  readonly only?: string;
}

/** Counts the results of an Apply by object. */
export function tally(verdicts: readonly Verdict[]): readonly Count[] {
  const [news, ...more] = verdicts.filter((v) => v.verb !== undefined && v.verb !== 'unchanged');
  return ORDER.flatMap((verb) => {
    const count = verdicts.filter((v) => v.verb === verb).length;
    const isOnly = news?.verb === verb && news.ok && more.length === 0;
    return count === 0 ? [] : { verb, count, ...(isOnly && { only: news.message }) };
  });
}
