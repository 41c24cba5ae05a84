import { Mail } from 'lucide-react';
import { useCallback, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { shortName } from '../../base/kit/shortName.ts';
import { traffic } from '../../base/stores/traffic.ts';
import { openMessage } from '../../base/stores/viewStore.ts';

const LISTED = 40;

function listen(f: () => void): () => void {
  traffic.watchers.add(f);
  return () => traffic.watchers.delete(f);
}

/** `/api/v1/namespaces/default/pods/web` → `pods/web`. */
function shortened(object: string): string {
  return shortName(object.split('/').slice(-2).join('/'), 28);
}

/** Lists the messages in flight while the clock is paused, so that they can be opened. */
export function InFlight() {
  const { t } = useTranslation('canvas');
  const count = useSyncExternalStore(listen, () => (traffic.frozen ? traffic.flights.length : 0));
  const entries = useCallback(
    (): readonly MenuEntry[] =>
      traffic.flights.slice(0, LISTED).map(({ row, from, to, message }, i) => ({
        id: `message/${message?.n ?? i}`,
        label: `${row.verb} ${shortened(row.object)}`,
        hint: `${from} → ${to}`,
        act: () => openMessage(message),
      })),
    [],
  );
  if (count === 0) return null;
  return (
    <LazyMenu
      name={t('inFlight', { count })}
      dataId="button/messages"
      className="btn bare"
      title={t('inFlight', { count })}
      entries={entries}
    >
      <Mail size={14} strokeWidth={1.75} aria-hidden="true" />
      {count}
    </LazyMenu>
  );
}
