import { useTranslation } from 'react-i18next';
import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { Table } from '../../../base/kit/Table.tsx';
import { clockParts, duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';

const COLUMNS = ['when', 'kind', 'services', 'wrote', 'took'] as const;

type Rules = NonNullable<Answers['rules']>;

/** Renders the lines that the newest sync removed or added. */
function Change({ sign, lines, count }: { sign: string; lines: readonly string[]; count: number }) {
  const { t } = useTranslation('kernel');
  return (
    <>
      {lines.map((l, i) => (
        <li key={`${sign}${i}`} className={sign === '+' ? 'added' : 'gone'}>
          <span className="num">{sign}</span>
          <code>{l}</code>
        </li>
      ))}
      {count > lines.length && (
        <li className="dim">
          <span className="num">{sign}</span>
          <span>{t('sync.more', { count: count - lines.length })}</span>
        </li>
      )}
    </>
  );
}

/** Returns a formatter for a sync's output: text for a tool, and individual calls. */
function useWritten(): (s: Rules['syncs'][number]) => string {
  const { t } = useTranslation('kernel');
  return ({ mode, wrote }) => {
    if (!wrote) return '–';
    const { lines, bytes, calls } = wrote;
    if (mode === 'ebpf') return t('sync.entries', { count: calls });
    const size = bytes < 1000 ? `${bytes} B` : `${(bytes / 1000).toFixed(1)} kB`;
    const text = lines > 0 ? [t('sync.lines', { count: lines, size })] : [];
    const runs = t(traitsOf(mode).relays ? 'sync.runs' : 'sync.calls', { count: calls });
    return [...text, ...(calls > 0 ? [runs] : [])].join(', ');
  };
}

/** When a node's rules or maps were written, for how many Services, how long it took, and what changed. */
export function Syncs({ rules }: { rules: Rules }) {
  const { t } = useTranslation('kernel');
  const { syncs, change } = rules;
  const written = useWritten();
  const n = formatNumber(rules.assumedServices);
  const kinds = rules.mode === 'ebpf' ? 'sync.about.ebpf' : 'sync.about';
  const about = (
    <p className="dim">
      {t(syncs.length === 0 ? 'sync.none' : kinds)}
      {rules.assumedServices > 0 && <b> {t('sync.assumed', { n })}</b>}
    </p>
  );
  if (syncs.length === 0) return about;
  return (
    <>
      {about}
      <div className="syncs">
        <Table
          className="connections"
          data-id="table/syncs"
          columns={COLUMNS.map((id) => t(`sync.${id}`))}
        >
          {syncs.map((s) => (
            <tr key={s.at}>
              <td className="mono">{clockParts(s.at).join('').slice(0, 12)}</td>
              <td>{t(s.full ? 'sync.full' : 'sync.partial')}</td>
              <td>{formatNumber(s.services)}</td>
              <td>{written(s)}</td>
              <td>{duration(s.us)}</td>
            </tr>
          ))}
        </Table>
        <section className="sync-change" aria-label={t('sync.change')}>
          <h3>
            {t('sync.change')}{' '}
            <span className="dim">
              +{change.addedCount} −{change.removedCount}
            </span>
          </h3>
          {rules.omitted ? (
            <p className="dim">{t('rulesOmitted', { n: formatNumber(rules.omitted) })}</p>
          ) : (
            change.addedCount + change.removedCount === 0 && <p className="dim">{t('sync.same')}</p>
          )}
          <ol>
            <Change sign="−" lines={change.removed} count={change.removedCount} />
            <Change sign="+" lines={change.added} count={change.addedCount} />
          </ol>
        </section>
      </div>
    </>
  );
}
