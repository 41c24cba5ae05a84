import { useTranslation } from 'react-i18next';
import type { LossRun } from '../../../../protocol/failover.ts';
import { Card } from '../../../base/kit/Card.tsx';
import { survivedBy } from './losses.ts';

interface Props {
  readonly runs: readonly LossRun[];
  /** The result of the last row is not shown yet. */
  readonly isBefore: boolean;
}

/** For each number of etcd members: how many make a majority, and how many may fail. */
export function MemberRows({ runs, isBefore }: Props) {
  const { t } = useTranslation('lecture');
  return (
    <Card as="table" className="slide-card grow slide-members" data-rows={runs.length}>
      <thead>
        <tr>
          <th colSpan={2}>{t('members.count')}</th>
          <th>{t('members.majority')}</th>
          <th colSpan={2}>{t('members.spare')}</th>
        </tr>
      </thead>
      <tbody>
        {[...runs.entries()].map(([row, run]) => {
          const count = run.steps[0]!.members.length;
          const isOpen = isBefore && row === runs.length - 1;
          const before = runs[row - 1];
          const isIdle = !isOpen && before && survivedBy(before) === survivedBy(run);
          return (
            <tr key={row} className={isIdle ? 'idle' : undefined}>
              <th>{count}</th>
              <td aria-hidden>
                {Array.from({ length: count }, (_, i) => (
                  <i key={i} className={isOpen ? 'open' : i < run.quorum ? 'needed' : undefined} />
                ))}
              </td>
              <td>{isOpen ? '?' : run.quorum}</td>
              <td>
                <b>{isOpen ? '?' : survivedBy(run)}</b>
              </td>
              <td>
                {!isOpen &&
                  t(isIdle ? 'members.idle' : count % 2 === 1 ? 'members.odd' : 'members.even')}
              </td>
            </tr>
          );
        })}
      </tbody>
    </Card>
  );
}
