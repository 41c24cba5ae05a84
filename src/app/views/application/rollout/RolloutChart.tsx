import { useTranslation } from 'react-i18next';
import type { Rollout, RolloutColumn } from '../../../../protocol/rollout.ts';
import { COUNTS, countsText } from './counts.ts';

/** The chart's usual width, and the size of a Pod with its gap, px. */
const WIDTH = 174;
const CELL = 24;
/** Higher columns have one block for each count, and narrower ones scroll. */
const CELLS_MAX = 12;
const PITCH_MIN = 3;

function Column({ column, rows }: { column: RolloutColumn; rows: number }) {
  const blocks = COUNTS.flatMap((count) => {
    const length = rows <= CELLS_MAX ? column[count] : Math.min(1, column[count]);
    return Array.from({ length }, (_, i) => ({
      count,
      id: count + i,
      pods: column[count] / length,
    }));
  });
  return blocks.map(({ count, id, pods }) => (
    <i key={id} className={`rollout-${count}`} style={{ height: `${(100 * pods) / rows}%` }} />
  ));
}

function Limit({ r, of }: { r: Rollout; of: 'ceiling' | 'floor' }) {
  const { t } = useTranslation('rollout');
  const n = of === 'ceiling' ? r.wanted + r.surge : r.wanted - r.unavailable;
  const hasFields = r.strategy === 'RollingUpdate' && !r.key.startsWith('StatefulSet/');
  const sum = of === 'ceiling' ? `+ ${r.surge} (maxSurge)` : `− ${r.unavailable} (maxUnavailable)`;
  return (
    <p className={`prose rollout-limit ${of}`}>
      <b>{t(of, { count: n })}</b>
      <span>{hasFields ? `${r.wanted} ${sum}` : t(`${of}.${r.strategy}`)}</span>
    </p>
  );
}

interface Props {
  readonly rollout: Rollout;
  readonly stuck: boolean;
  readonly width?: number;
}

/** One column of Pods for each change, between the ceiling and the floor of the strategy. */
export function RolloutChart({ rollout: r, stuck, width = WIDTH }: Props) {
  const { t } = useTranslation('rollout');
  const { columns, wanted, surge, unavailable } = r;
  const totals = columns.map((c) => COUNTS.reduce((n, count) => n + c[count], 0));
  const rows = Math.max(1, wanted + surge, ...totals);
  const pitch = Math.max(PITCH_MIN, Math.min(CELL, width / columns.length));
  const percent = (pods: number): string => `${(100 * pods) / rows}%`;
  const style = { '--rows': Math.min(rows, 5), '--pitch': `${pitch}px` } as React.CSSProperties;
  return (
    <>
      <Limit r={r} of="ceiling" />
      <div className="rollout-chart" style={style}>
        <div>
          <ol aria-label={t('columns')}>
            {columns.map((c) => (
              <li key={c.revision} title={countsText(c, false, t)}>
                <span className="sr">{countsText(c, stuck && c === columns.at(-1), t)}</span>
                <Column column={c} rows={rows} />
              </li>
            ))}
          </ol>
        </div>
        <hr className="ceiling" style={{ bottom: percent(wanted + surge) }} aria-hidden="true" />
        <hr
          className="floor"
          style={{ height: percent(wanted - unavailable) }}
          aria-hidden="true"
        />
      </div>
      <div className="rollout-foot">
        <p className="rollout-axis" style={{ width: columns.length * pitch }} aria-hidden="true">
          {columns.length > 1 && <span>{t(r.began > 0 ? 'start' : 'earlier')}</span>}
          <b>{t(r.endedAt > 0 ? 'end' : 'now')}</b>
        </p>
        <Limit r={r} of="floor" />
      </div>
    </>
  );
}
