import { useTranslation } from 'react-i18next';
import type { WhyAnswer } from '../../../../protocol/answers.ts';
import { useBackoff } from '../scheduler/useBackoff.ts';

/** Between the kind and what happens to it, in `StorageClassAdd|Update`. */
const ACTION = /(?<=[a-z])(?=Add|Update|Delete|\*)/;

/** Renders the Pod's queue and the events that would requeue it. */
export function Queue({ waiting }: { waiting: NonNullable<WhyAnswer['waiting']> }) {
  const { t } = useTranslation('why');
  const { place, attempts, wakes, gatedBy } = waiting;
  const seconds = useBackoff(waiting);
  return (
    <section aria-label={t('queue')}>
      <h3>{t('queue')}</h3>
      <p>
        <b>{place}</b> · {t('attempts', { count: attempts })}
        {seconds > 0 && ` · ${t('backoff', { seconds })}`}
        {gatedBy !== '' && ` · ${t('gated', { plugin: gatedBy })}`}
      </p>
      {place === 'backoffQ' && <p className="dim">{t('early')}</p>}
      {wakes.length > 0 && (
        <>
          <p className="dim">{t('wakes')}</p>
          <ul className="wakes">
            {wakes.map((w) => (
              <li key={`${w.plugin} ${w.event}`}>
                <b>{w.event.replace(ACTION, ' ')}</b> <span className="dim">{w.plugin}</span>
                {w.hinted && <small className="dim"> {t('hinted')}</small>}
              </li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}
