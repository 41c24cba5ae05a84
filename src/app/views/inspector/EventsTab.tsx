import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { KubeEventRow } from '../../../protocol/rows.ts';
import { Explanation } from '../../base/kit/Explanation.tsx';
import { readEvents } from '../../base/stores/clusterStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { useCalm } from '../../base/stores/useCalm.ts';

/** Reasons of Normal events that end a Pod. */
const EVICTIONS = new Set(['TaintManagerEviction', 'Preempted']);

/** Events about an object, newest first. */
export function useEventsOf(key: string): readonly KubeEventRow[] {
  const all = useCalm(readEvents);
  return useMemo(
    () =>
      [...all.rows.values()]
        .filter((e) => e.about === key)
        .sort((x, y) => (x.last < y.last ? 1 : x.last > y.last ? -1 : x.key < y.key ? 1 : -1)),
    [all, key],
  );
}

/** The cluster's own Events, verbatim. */
export function EventsTab({ events }: { events: readonly KubeEventRow[] }) {
  const { t } = useTranslation('inspector');
  const showsCauses = useCan('seeCauses');
  if (events.length === 0) return <p className="prose">{t('noEvents')}</p>;
  return (
    <ol className="event-list divided">
      {events.map((e) => (
        <li key={e.key} className={e.type}>
          <p>
            <b>{e.reason}</b>
            {e.count > 1 && <span className="count">×{e.count}</span>}
            <span className="grow" />
            <time className="dim mono">{e.last.slice(11, 19)}</time>
          </p>
          <p className="mono">{e.message}</p>
          {showsCauses && (e.type === 'Warning' || EVICTIONS.has(e.reason)) && (
            <Explanation message={e.message} />
          )}
          <p className="dim">{e.source}</p>
        </li>
      ))}
    </ol>
  );
}
