import { useTranslation } from 'react-i18next';
import { duration } from '../../kit/clock.ts';
import { formatNumber } from '../../kit/formatNumber.ts';
import { FiguresPanel } from './FiguresPanel.tsx';
import type { SyncRow } from './settings.ts';

/** Returns a formatter for a sync's output: lines of text, and individual calls. */
function useWritten(): (r: SyncRow) => string {
  const { t } = useTranslation('lab');
  return ({ mode, lines, calls }) =>
    [
      ...(lines > 0 ? [t('sync.lines', { count: lines, shown: formatNumber(lines) })] : []),
      ...(mode === 'userspace'
        ? [t('sync.runs', { count: calls, shown: formatNumber(calls) })]
        : calls > 0
          ? [t('sync.calls', { count: calls, shown: formatNumber(calls) })]
          : []),
    ].join(', ');
}

interface Props {
  readonly rows: readonly SyncRow[];
  readonly services: number;
  readonly onClose: () => void;
}

/** What kube-proxy writes in each mode and how long that takes, beside what was published or measured. */
export function SyncTable({ rows, services, onClose }: Props) {
  const { t } = useTranslation('lab');
  const written = useWritten();
  const title = t('sync.title', { n: formatNumber(services) });
  return (
    <FiguresPanel title={title} label={title} dataId="table/lab-syncs" onClose={onClose}>
      <thead>
        <tr>
          {['mode', 'sync.when', 'sync.writes', 'sync.takes', 'sync.held', 'restsOn'].map((x) => (
            <th key={x} scope="col">
              {t(x)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((r) => (
          <tr key={`${r.mode} ${r.full}`}>
            <th scope="row">{r.mode}</th>
            <td>{t(r.full ? 'sync.all' : 'sync.one')}</td>
            <td>{written(r)}</td>
            <td>{duration(r.ms * 1000)}</td>
            <td>{r.heldMs > 0 ? duration(r.heldMs * 1000) : '–'}</td>
            <td>{t(`basis.${r.basis}`)}</td>
          </tr>
        ))}
      </tbody>
    </FiguresPanel>
  );
}
