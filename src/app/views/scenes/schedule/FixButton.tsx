import type { RefObject } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { changedValue } from '../../inspector/why/changePod.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import type { Fix } from './fixesOf.ts';

/** Makes Tab lead from Apply to a button. The controls in between stay reachable with Shift+Tab. */
function useAfterApply(active: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!active) return;
    const press = (e: KeyboardEvent): void => {
      const onApply = (e.target as Element).matches?.('[data-id="button/apply"]');
      if (e.key !== 'Tab' || e.shiftKey || !onApply || !button.current?.offsetParent) return;
      e.preventDefault();
      button.current.focus();
    };
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [active]);
  return button;
}

/** Makes a change in one press. The first fix is `main`; a command is shown above the button. */
export function FixButton({ fix, main }: { fix: Fix; main: boolean }) {
  const { t } = useTranslation('schedule');
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState('');
  const button = useAfterApply(main);
  const { change, pod } = fix;
  const to = changedValue(change, pod);
  const take = (): void => {
    if (busy) return;
    setBusy(true);
    void fetchLate(() => import('./takeFix.ts'))
      .then(({ takeFix }) => takeFix(fix))
      .catch((e: unknown) => setError(e instanceof Error ? e.message : String(e)))
      .finally(() => setBusy(false));
  };
  const label = t(`fix.${change.what}`, { to, node: change.node });
  return (
    <div className="sched-fix">
      {change.command && !error && <code>{change.command}</code>}
      {error && <samp role="alert">{error}</samp>}
      <Button
        ref={button}
        look={main ? 'primary' : 'outlined'}
        size="multiline"
        className="nopan"
        data-id={`fix/${change.what}`}
        aria-disabled={busy}
        onClick={take}
      >
        {label}
      </Button>
    </div>
  );
}
