import { useTranslation } from 'react-i18next';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { Button } from '../../base/kit/Button.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { openMessage } from '../../base/stores/viewStore.ts';

const ROWS: readonly TraceRowView[] = [];
const SHOWN = 6;
/** Number of earlier background rows that are searched for a cause. */
const REACH = 2000;

function Rows({ title, rows }: { title: string; rows: readonly TraceRowView[] }) {
  if (rows.length === 0) return null;
  return (
    <div className="kin">
      {title}
      <ul>
        {rows.slice(0, SHOWN).map((r) => (
          <li key={r.n}>
            <Button look="link" className="cut" onClick={() => openMessage(r)}>
              {r.verb} {r.object} → {r.to}
            </Button>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Renders a message's cause and effects, as far as the trace retains them. */
export function RowKin({ row }: { row: TraceRowView }) {
  const { t } = useTranslation('timeline');
  const { root, id, cause } = row;
  const since = root === 0 ? Math.max(0, row.n - REACH) : 0;
  const { value = ROWS } = useAsked({ ask: 'trace', root, since, limit: 2 * REACH }, row.n);
  return (
    <>
      <Rows title={t('cause')} rows={value.filter((r) => r.id === cause && r.n !== row.n)} />
      <Rows title={t('effects')} rows={value.filter((r) => r.cause === id && r.n !== row.n)} />
    </>
  );
}
