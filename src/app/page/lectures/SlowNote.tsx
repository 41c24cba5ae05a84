import { useTranslation } from 'react-i18next';
import type { SlowCommand } from './Rehearsal.ts';

/** Names the command that a chapter's run waits for. */
export function SlowNote({ slow }: { slow: SlowCommand | undefined }) {
  const { t } = useTranslation('lecture');
  return (
    slow && (
      <output className="slow-note surface" data-id="lecture/slow">
        {t('slow', { step: slow.step || 'start' })} <code>{slow.command}</code>
      </output>
    )
  );
}
