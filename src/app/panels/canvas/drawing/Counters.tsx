import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import type { ProgramFacts } from '../facts/readMap.ts';

type Props = Pick<ProgramFacts, 'counters'>;

/** Returns the key number with the texts around it: `term 3 · commit `, `3 108`. */
function partsOf({ raft, serves, detail }: NonNullable<Props['counters']>, t: Translate<'canvas'>) {
  if (raft) return [t('raftTerm', { term: formatNumber(raft.term) }), formatNumber(raft.commit)];
  if (!serves) return [detail];
  const { revision, watches: count } = serves;
  return ['rv ', formatNumber(revision), t('watches', { count, n: formatNumber(count) })];
}

/** Renders a component's term, commit or revision. */
export function Counters({ counters }: Props) {
  const { t } = useTranslation('canvas');
  const [before, number, after] = counters ? partsOf(counters, t) : [];
  return (
    <span className="detail cut">
      <span>{before}</span>
      <b>{number}</b>
      <span>{after}</span>
    </span>
  );
}
