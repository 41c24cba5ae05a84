import type { KeyboardEvent, MouseEvent } from 'react';
import { memo, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { ListQuestion, ListRow } from '../../../../protocol/overview.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { useLatestAnswer } from '../../../base/session/useLatestAnswer.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import { sameRow } from '../../../base/stores/patchRecord.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { useWanted } from '../../../base/stores/wanted.ts';
import { useSize } from '../../../base/kit/useSize.ts';
import { RowCells } from './RowCells.tsx';

const ROW_PX = 28;

/** Rows are requested in steps of this many, with one step to spare on both sides. */
const STEP = 8;

type Query = Pick<ListQuestion, 'of' | 'search'>;

interface RowProps {
  readonly row: ListRow;
  readonly index: number;
  readonly active: boolean;
  readonly withZones: boolean;
}

const Row = memo(function Row({ row, index, active, withZones }: RowProps) {
  const key = keyOfRow(row.kind, row);
  const selected = useWanted((s) => (s['next selection'] ?? s['selection']) === key);
  return (
    <tr
      id={`object-row-${index}`}
      className={active ? 'active' : ''}
      style={{ top: index * ROW_PX }}
      data-id={key}
      aria-rowindex={index + 2}
      aria-selected={selected}
    >
      <RowCells row={row} withZones={withZones} />
    </tr>
  );
}, sameRow);

function Head({ zones }: { zones: readonly string[] | undefined }) {
  const { t } = useTranslation('overview');
  return (
    <thead>
      <tr aria-rowindex={1}>
        {(['name', 'kind', 'status', ...(zones ? [] : (['place'] as const))] as const).map((c) => (
          <th key={c} className={c}>
            {t(`column.${c}`)}
          </th>
        ))}
        {zones?.map((zone) => (
          <th key={zone} className="number" title={t('column.zone', { zone })}>
            {zone}
          </th>
        ))}
      </tr>
    </thead>
  );
}

/** Returns the rows around the visible part of a table, and how many are visible. */
function useVisibleRows(table: HTMLElement | null, { of, search }: Query) {
  const visible = Math.max(1, Math.floor(useSize(table).height / ROW_PX) - 1);
  const [from, setFrom] = useState(0);
  useEffect(() => {
    if (!table) return;
    const follow = (): void =>
      setFrom(Math.max(0, Math.floor(table.scrollTop / ROW_PX / STEP) - 1) * STEP);
    table.addEventListener('scroll', follow);
    return () => table.removeEventListener('scroll', follow);
  }, [table]);
  useEffect(() => {
    table?.scrollTo({ top: 0 });
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a new search begins at the top
  }, [table, search]);
  const version = useCluster((s) => s.totals?.version);
  const page = useLatestAnswer(
    { ask: 'list', of, search, from, count: visible + 3 * STEP },
    version,
  );
  return { page, visible };
}

/** Renders a list of any length. The worker searches, and sends only the rows near the visible part. */
export const ObjectTable = memo(function ObjectTable({ of, search }: Query) {
  const { t } = useTranslation('overview');
  const [table, setTable] = useState<HTMLElement | null>(null);
  const { page, visible } = useVisibleRows(table, { of, search });
  const { total = 0, from = 0, rows = [], zones = [] } = page ?? {};
  const [cursor, setCursor] = useState({ search, index: 0 });
  const active = cursor.search === search ? Math.min(cursor.index, total - 1) : 0;
  const choose = (index: number): void => {
    const row = rows[index - from];
    if (!row) return;
    setCursor({ search, index });
    selectWhenThere(keyOfRow(row.kind, row));
  };
  const onKeyDown = (e: KeyboardEvent<HTMLElement>): void => {
    if (e.key === 'Enter') choose(active);
    const by = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: visible,
      PageUp: -visible,
      End: total,
      Home: -total,
    }[e.key];
    if (by === undefined) return;
    e.preventDefault();
    const index = Math.max(0, Math.min(active + by, total - 1));
    setCursor({ search, index });
    const least = Math.max(e.currentTarget.scrollTop, (index + 1 - visible) * ROW_PX);
    e.currentTarget.scrollTo({ top: Math.min(least, index * ROW_PX) });
  };
  const onClick = (e: MouseEvent): void =>
    choose(Number((e.target as Element).closest('tr')?.getAttribute('aria-rowindex')) - 2);
  const withZones = of === 'workloads';
  return (
    <>
      <table
        ref={setTable}
        className="object-table"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- ARIA allows a grid on a table
        role="grid"
        tabIndex={0}
        aria-label={t(computedKey(`overview:view.${of}`))}
        aria-rowcount={total + 1}
        aria-activedescendant={rows[active - from] && `object-row-${active}`}
        onKeyDown={onKeyDown}
        onClick={onClick}
      >
        <Head zones={withZones ? zones : undefined} />
        <tbody style={{ height: total * ROW_PX }}>
          {rows.map((row, i) => (
            <Row
              key={from + i}
              row={row}
              index={from + i}
              active={from + i === active}
              withZones={withZones}
            />
          ))}
        </tbody>
      </table>
      {total === 0 && <p className="note">{t(page ? 'noMatch' : 'loading')}</p>}
      <p className="table-foot" data-id="count/rows">
        {page && t('rows', { count: total, n: formatNumber(total) })}
      </p>
    </>
  );
});
