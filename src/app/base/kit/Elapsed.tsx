import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { pageClock } from './pageClock.ts';

function twoDigits(n: number): string {
  return String(n).padStart(2, '0');
}

/** The time since the notes were opened, and the time of day. */
export function Elapsed() {
  const { t } = useTranslation('notes');
  const text = useRef<HTMLElement>(null);
  const day = useRef<HTMLElement>(null);
  useEffect(() => {
    const began = pageClock.now();
    const write = (): void => {
      const now = new Date();
      if (day.current) day.current.textContent = `${now.getHours()}:${twoDigits(now.getMinutes())}`;
      const s = Math.floor((pageClock.now() - began) / 1000);
      if (text.current) text.current.textContent = `${Math.floor(s / 60)}:${twoDigits(s % 60)}`;
    };
    write();
    return pageClock.every(1000, write);
  }, []);
  return (
    <span className="elapsed">
      {t('elapsed')} <b ref={text} /> {t('time')} <b ref={day} />
    </span>
  );
}
