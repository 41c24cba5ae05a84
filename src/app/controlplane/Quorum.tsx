import { useTranslation } from 'react-i18next';
import type { ControlPlaneView } from '../../protocol/controlPlane.ts';
import { componentMark } from '../graph/componentMark.ts';
import { duration } from '../kit/clock.ts';
import { Mark } from '../kit/Mark.tsx';
import { RichText } from '../kit/RichText.tsx';
import { isReached } from './isReached.ts';

/** Renders whether there is a majority, and the effect of losing another member. */
export function Quorum({ view }: { readonly view: ControlPlaneView }) {
  const { t } = useTranslation('controlplane');
  const { members, quorum, waiting, now } = view;
  const up = members.filter(isReached).length;
  const spare = up - quorum;
  const state = spare < 0 ? 'lost' : spare === 0 ? 'last' : 'spare';
  const { count } = waiting;
  const time = duration(now - waiting.since);
  return (
    <section className={`majority ${state}`} aria-label={t('quorum')} data-id="region/quorum">
      <b>{t('quorum')}</b>
      <p className="howmany">
        {members.map((m) => (
          <Mark
            key={m.machine}
            name={componentMark('etcd', isReached(m) ? m.role : 'down')}
            size={20}
          />
        ))}
        <span>
          <RichText
            text={t(up > 1 && up === members.length ? 'quorum.all' : 'quorum.count', {
              up,
              count: members.length,
              quorum,
            })}
          />
        </span>
      </p>
      <output>{t(`quorum.${state}`, { spare })}</output>
      <p data-id="quorum/waiting">
        <RichText
          text={
            count > 0
              ? t('waiting', { count, time })
              : t(`waiting.${state === 'lost' ? 'failed' : 'none'}`)
          }
        />
      </p>
    </section>
  );
}
