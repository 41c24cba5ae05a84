import type { KeyboardEvent } from 'react';
import { memo, use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { ReachCell, ReachMatrix, ReachParty } from '../../../../protocol/reach.ts';
import { clamp } from '../../../base/kit/geometry.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { PartyName } from './PartyName.tsx';
import { PassageIcon } from './PassageIcon.tsx';
import type { CellKeys } from '../../../base/stores/reachStore.ts';
import { cellText, partyName, portsText } from './wording.ts';
import { cellAt } from './cellAt.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import './reach.css';

/** With more columns, cells are small and the columns' names stand upright. */
const WIDE_CELLS_MAX = 7;

const MOVES: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, -Infinity],
  End: [0, Infinity],
  PageUp: [-Infinity, 0],
  PageDown: [Infinity, 0],
};

function move(e: KeyboardEvent<HTMLTableElement>): void {
  const step = MOVES[e.key];
  const cell = (e.target as Element).closest('td');
  if (!step || !cell || e.altKey || e.metaKey) return;
  e.preventDefault();
  e.stopPropagation();
  // The first row and column are headers.
  const { rows } = e.currentTarget;
  const { cells } = rows[clamp(cell.closest('tr')!.rowIndex + step[0], 1, rows.length - 1)]!;
  cells[clamp(cell.cellIndex + step[1], 1, cells.length - 1)]!.querySelector('button')?.focus();
}

interface RowProps {
  readonly from: ReachParty;
  readonly namespace: string;
  readonly columns: readonly ReachParty[];
  readonly cells: readonly ReachCell[];
  /** The keys of the columns of its chosen cell and of its Tab stop, or ''. */
  readonly chosen: string;
  readonly stop: string;
  readonly compared: ReachMatrix | undefined;
  readonly onFocus: (cell: CellKeys) => void;
  readonly onChoose: Props['onChoose'];
}

const Row = memo(function Row({ from, namespace, columns, cells, onChoose, ...p }: RowProps) {
  const { t } = useTranslation('reach');
  const isPlain = from.role === 'workload';
  return (
    <tr>
      <th scope="row" title={[from.name, ...from.labels].join('\n')}>
        <PartyName party={from} />
        <span className="reach-sub">
          {!isPlain && t(computedKey(`reach:role.${from.role}`))}
          {isPlain && from.namespace !== namespace && t('role.foreign', { ...from })}
          {isPlain && from.namespace === namespace && <code>{from.labels[0]}</code>}
        </span>
      </th>
      {columns.map((to, i) => {
        if (from.role === 'outside' && to.role === 'outside')
          return <td key={to.key} aria-hidden />;
        const cell = cells[i]!;
        const keys = { from: from.key, to: to.key };
        const result = cellText(t, cell, true);
        if (!onChoose) {
          const differs = p.compared && cellAt(p.compared, keys)?.passage !== cell.passage;
          return (
            <td
              key={to.key}
              data-chosen={p.chosen === to.key || undefined}
              data-differs={differs || undefined}
            >
              <span className={`flex-row reach-cell ${cell.passage}`}>
                <PassageIcon passage={cell.passage} />
                <span>{cellText(t, cell)}</span>
              </span>
            </td>
          );
        }
        const label = t('cell', { from: partyName(t, from), to: partyName(t, to), result });
        return (
          <td key={to.key} aria-selected={p.chosen === to.key}>
            <Button
              look="plain"
              label={label}
              className={`flex-row reach-cell ${cell.passage}`}
              tabIndex={p.stop === to.key ? 0 : -1}
              onClick={() => onChoose(namespace, keys)}
              onFocus={() => p.onFocus(keys)}
            >
              <PassageIcon passage={cell.passage} />
              <span>{cellText(t, cell)}</span>
            </Button>
          </td>
        );
      })}
    </tr>
  );
});

interface Props {
  readonly matrix: ReachMatrix;
  readonly namespace: string;
  readonly chosen: CellKeys | undefined;
  /** The cells that differ from this matrix are marked. */
  readonly compared?: ReachMatrix;
  /** Without it, it is a plain table. */
  readonly onChoose?: ((namespace: string, cell: CellKeys) => void) | undefined;
}

/** The grid of senders and receivers. It is one Tab stop, and the arrow keys move within it. */
export function Matrix({
  matrix: { rows, columns, cells },
  namespace,
  chosen,
  compared,
  ...props
}: Props) {
  const { t } = useTranslation('reach');
  const onChoose = use(PicturePlace).hasControls ? props.onChoose : undefined;
  const [focused, setFocused] = useState(chosen);
  const stopRow = rows.find((row) => row.key === focused?.from) ?? rows[0]!;
  const stopColumn = columns.find((column) => column.key === focused?.to) ?? columns[0];
  return (
    <div className="reach-scroll shades-more">
      <table
        {...(onChoose && { role: 'grid', onKeyDown: move })}
        className={columns.length > WIDE_CELLS_MAX ? 'reach-matrix dense' : 'reach-matrix'}
        style={{ '--columns': columns.length }}
        aria-label={t('title')}
      >
        <thead>
          <tr>
            <th scope="col" className="reach-corner fine-print">
              {t('corner')}
            </th>
            {columns.map((to) => (
              <th key={to.key} scope="col" title={`${partyName(t, to)} ${portsText(t, to.ports)}`}>
                <PartyName party={to} />
                {to.role === 'workload' && to.namespace !== namespace && (
                  <span className="reach-sub">{t('role.foreign', { ...to })}</span>
                )}
                <span className={to.role === 'outside' ? 'reach-sub' : 'reach-sub mono'}>
                  {portsText(t, to.ports)}
                </span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((from, i) => (
            <Row
              key={from.key}
              {...{ from, namespace, columns, compared, onChoose }}
              cells={cells[i]!}
              chosen={chosen?.from === from.key ? chosen.to : ''}
              stop={(from === stopRow && stopColumn?.key) || ''}
              onFocus={setFocused}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}
