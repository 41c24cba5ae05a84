import { useTranslation } from 'react-i18next';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { WhySubject } from '../../../../protocol/answers.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { changedValue } from './changePod.ts';
import { useTake } from './useTake.ts';

/** Changes after which the Pod would fit, each proven by the scheduler on a fork of the state. */
export function Helps({ subject, pod }: { subject: WhySubject; pod: unknown }) {
  const { t } = useTranslation('why');
  const { value, asking } = useAsked({ ask: 'whatWouldHelp', of: subject }, pod);
  const { said, take } = useTake(pod as KubeObject);
  if (asking || !value) return null;
  return (
    <section aria-label={t('helps')}>
      <h3>{t('helps')}</h3>
      {value.length === 0 && <p className="dim">{t('nothingSmall')}</p>}
      <ul className="helps">
        {value.map((c) => {
          const to = changedValue(c, pod);
          return (
            <li key={`${c.what} ${c.node}`} className="flex-column">
              <Button size="multiline" data-id={`help/${c.what}`} onClick={() => take(c)}>
                {t(`help.${c.what}`, { to, node: c.node })}
              </Button>
              {c.command && <code>{c.command}</code>}
              <span className="dim">{t('wouldGo', { node: c.node })}</span>
            </li>
          );
        })}
      </ul>
      <output aria-live="polite">{said.words ?? (said.key && t(said.key))}</output>
    </section>
  );
}
