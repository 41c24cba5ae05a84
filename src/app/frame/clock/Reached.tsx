import { useTranslation } from 'react-i18next';
import { useTime } from '../../stores/timeStore.ts';
import { useView } from '../../stores/viewStore.ts';

/** Renders the clock's measured speed when it differs from the chosen pace. */
export function Reached() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);
  const reached = useTime((s) => (s.running ? s.reached : undefined));
  if (reached === undefined || pace === 'story') return null;
  const speed = String(reached);
  const text = pace === 'max' ? t('reaches.max', { speed }) : t('reaches', { pace, speed });
  return (
    <output className="reached" aria-live="off" data-id="reached">
      {text}
    </output>
  );
}
