import { useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../protocol/keys.ts';
import { Button } from '../../base/kit/Button.tsx';
import { navigate } from '../../base/screen/navigate.ts';
import { can } from '../../base/stores/permissions.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import HINTS from './shellHints.en.json';
import type { Entry, TerminalSession } from './TerminalSession.ts';

/** The hint is among the last few pieces of a command's output. */
const ENTRIES_MAX = 12;

/** Returns the host in the last command's hint that the terminal is outside the cluster, or ''. */
function hintedHost(entries: readonly Entry[]): string {
  const last = entries
    .slice(-ENTRIES_MAX)
    .findLast(({ by, text }) => by === 'input' || text.includes(HINTS.outside));
  return (last?.by === 'err' && /wget -qO- '?([\w.-]+):/.exec(last.text)?.[1]) || '';
}

/** After a call to a Service's cluster IP or name, leads to the picture of who can reach that Service. */
export function ServiceLink({ session }: { session: TerminalSession }) {
  const { t } = useTranslation('terminal');
  const host = useSyncExternalStore(session.subscribe, () => hintedHost(session.entries));
  const isOffered = host !== '' && can('switchViews');
  const { namespace } = session.shell.config;
  const { value: subject } = useAsked(
    isOffered ? { ask: 'serviceAt', host, namespace } : undefined,
    host,
  );
  if (!subject) return null;
  const open = (): void =>
    navigate({
      view: 'application',
      show: 'service',
      subject,
      select: '',
      enlarged: false,
      panel: '',
    });
  return (
    <Button look="link" className="cut" data-id="terminal/service" onClick={open}>
      {t('whoCanReach', { name: parseKey(subject).name })}
    </Button>
  );
}
