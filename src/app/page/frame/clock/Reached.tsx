import { useTranslation } from 'react-i18next';
import { usePlayback } from '../../../base/stores/playback.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';

/** Renders the clock's measured speed when it differs from the chosen pace, or Story skips a wait. */
export function Reached() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);
  const reached = useTime((s) => (s.running ? s.reached : undefined));
  const reading = usePlayback((p) => p.reading);
  if (reached === undefined || (pace === 'story' && reading)) return null;
  const speed = String(reached);
  const text = t(typeof pace === 'number' ? 'reaches' : `reaches.${pace}`, { pace, speed });
  return (
    <output className="reached" aria-live="off" data-id="reached">
      {text}
    </output>
  );
}
