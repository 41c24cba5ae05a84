import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { pageClock } from './pageClock.ts';

function twoDigits(n: number): string {
  return String(n).padStart(2, '0');
}

/** The time since a talk began, by the page's clock, and the time of day. */
export function Elapsed({ began }: { readonly began: number }) {
  const { t, i18n } = useTranslation('notes');
  const text = useRef<HTMLElement>(null);
  const day = useRef<HTMLElement>(null);
  useEffect(() => {
    const format = new Intl.DateTimeFormat(i18n.language, { timeStyle: 'short' });
    const write = (): void => {
      if (day.current) day.current.textContent = format.format(new Date());
      const s = Math.floor((pageClock.now() - began) / 1000);
      if (text.current) text.current.textContent = `${Math.floor(s / 60)}:${twoDigits(s % 60)}`;
    };
    write();
    return pageClock.every(1000, write);
  }, [began, i18n.language]);
  return (
    <span className="elapsed dim">
      {t('elapsed')} <b ref={text} /> {t('time')} <span ref={day} />
    </span>
  );
}
