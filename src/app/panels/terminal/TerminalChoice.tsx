import { Plus } from 'lucide-react';
import { useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, CloseButton, IconButton } from '../../base/kit/Button.tsx';
import { addTerminal, closeTerminal, showTerminal, useTerminals } from './pageShell.ts';
import type { TerminalSession } from './TerminalSession.ts';

const TERMINALS_MAX = 6;

/** Returns where a terminal is logged in and which editor it shows: `root@worker-2 · vi`. */
function useDoing(session: TerminalSession): string {
  return useSyncExternalStore(session.subscribe, () => {
    const node = session.editing?.file.node ?? session.shell.logins.at(-1);
    return [node && `root@${node}`, session.editing?.file.program].filter(Boolean).join(' · ');
  });
}

function Choice({
  session,
  n,
  isShown,
}: {
  session: TerminalSession;
  n: number;
  isShown: boolean;
}) {
  const { t } = useTranslation('terminal');
  const doing = useDoing(session);
  return (
    <Button
      look="bare"
      size="small"
      aria-label={`${t('numbered', { n })} ${doing}`.trim()}
      aria-pressed={isShown}
      onClick={() => showTerminal(session)}
    >
      {n} {doing}
    </Button>
  );
}

/** Buttons that open, choose and close terminals. */
export function TerminalChoice() {
  const { t } = useTranslation('terminal');
  const { all, shown } = useTerminals();
  const isEditing = useSyncExternalStore(shown.subscribe, () => shown.editing !== undefined);
  return (
    <span className="terminal-choice">
      {all.map((session, i) => (
        <Choice key={i} session={session} n={i + 1} isShown={session === shown} />
      ))}
      {all.length > 1 && (
        <CloseButton size="small" label={t('close')} disabled={isEditing} onClick={closeTerminal} />
      )}
      <IconButton
        size="small"
        icon={Plus}
        label={t('add')}
        disabled={all.length >= TERMINALS_MAX}
        onClick={addTerminal}
      />
    </span>
  );
}
