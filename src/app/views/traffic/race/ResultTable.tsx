import { useTranslation } from 'react-i18next';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import { basisText } from './basisText.ts';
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
      <RowTable
        aria-label={t('name')}
        data-id="table/race"
        columns={COLUMNS.map((id) => t(`column.${id}`))}
        rows={all.map((runner) => [runner.mode, timeOf(runner), basisText(runner, t)])}
      />
    </div>
  );
}
