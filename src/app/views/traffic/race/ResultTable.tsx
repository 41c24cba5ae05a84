import { useTranslation } from 'react-i18next';
import { Table } from '../../../base/kit/Table.tsx';
import type { Faults } from './faults.ts';
import type { Runner } from './runners.ts';

const COLUMNS = ['mode', 'time', 'basis'] as const;

/** The result for screen readers. */
export function ResultTable({
  all,
  faults,
}: {
  all: readonly Runner[];
  faults: Faults | undefined;
}) {
  const { t } = useTranslation('race');
  const timeOf = ({ mode, total }: Runner): string => {
    const fault = faults?.byMode[mode];
    if (fault === 'dropped') return t('fault.dropped', { policy: faults!.policy });
    return fault ? t(fault === 'untried' ? 'fault.untried' : 'failed') : `${total.toFixed(0)} µs`;
  };
  return (
    <div className="sr">
      <Table
        aria-label={t('name')}
        data-id="table/race"
        columns={COLUMNS.map((id) => t(`column.${id}`))}
      >
        {all.map((runner) => (
          <tr key={runner.mode}>
            <th scope="row">{runner.mode}</th>
            <td>{timeOf(runner)}</td>
            <td>{t(`basis.${runner.basis}`)}</td>
          </tr>
        ))}
      </Table>
    </div>
  );
}
