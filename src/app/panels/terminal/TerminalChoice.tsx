import { Plus, X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { addTerminal, closeTerminal, showTerminal, useTerminals } from './pageShell.ts';

const TERMINALS_MAX = 6;

/** Buttons that open, choose and close terminals. */
export function TerminalChoice() {
  const { t } = useTranslation('terminal');
  const { all, shown } = useTerminals();
  return (
    <span className="terminal-choice">
      {all.length > 1 && (
        <>
          {all.map((session, i) => (
            <button
              key={i}
              type="button"
              aria-label={t('numbered', { n: i + 1 })}
              aria-pressed={session === shown}
              onClick={() => showTerminal(session)}
            >
              {i + 1}
            </button>
          ))}
          <button type="button" aria-label={t('close')} title={t('close')} onClick={closeTerminal}>
            <X size={14} aria-hidden />
          </button>
        </>
      )}
      <button
        type="button"
        aria-label={t('add')}
        title={t('add')}
        disabled={all.length >= TERMINALS_MAX}
        onClick={addTerminal}
      >
        <Plus size={14} aria-hidden />
      </button>
    </span>
  );
}
