import { useTranslation } from 'react-i18next';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import type { Drawing } from './drawing.ts';
import { fixedOrder } from './layout.ts';

/** Rows of the table; a large cluster's Service has thousands of endpoints. */
const ROWS_MAX = 50;
const COLUMNS = ['backend', 'node', 'address', 'served'] as const;

/** What screen readers get after the picture: the hops, and the backends with their counts. */
export function Facts({ d, captions }: { d: Drawing; captions: readonly string[] }) {
  const { t } = useTranslation('path');
  const { counts } = d.after;
  const rows = fixedOrder(d.setting)
    .map((i) => d.setting.backends[i]!)
    .filter((b, i) => i < ROWS_MAX || counts[b.address])
    .map(({ name, node, address }) => [
      name,
      <span key="node" translate="no">
        {node.name}
      </span>,
      address,
      counts[address] ?? 0,
    ]);
  return (
    <div className="sr">
      {captions.length > 0 && (
        <ol aria-label={t('steps')} data-id="path/hops">
          {[...captions.entries()].map(([i, caption]) => (
            <li key={i} aria-current={i === d.beat ? 'step' : undefined}>
              {caption}
            </li>
          ))}
        </ol>
      )}
      <RowTable
        aria-label={t('backends')}
        data-id="path/backends"
        columns={COLUMNS.map((key) => t(key))}
        rows={rows}
      />
    </div>
  );
}
