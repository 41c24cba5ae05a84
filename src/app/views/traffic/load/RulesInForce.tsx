import { useTranslation } from 'react-i18next';
import { duration } from '../../../base/kit/clock.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import { programmed, PROGRAMMING } from './programmed.ts';

/** How long it took from the newest Pod's readiness until the rules of every node led to it. */
export function RulesInForce() {
  const { t } = useTranslation('load');
  const { value } = useAsked(PROGRAMMING, useSampleTick());
  const newest = programmed(value ?? []);
  if (!newest) return null;
  const { node, us } = newest.nodes.reduce((a, b) => (b.us > a.us ? b : a));
  return (
    <p className="load-in-force" title={t('inForceOf', { pod: newest.pod, node })}>
      {t('inForce')} <b>{duration(us)}</b>
    </p>
  );
}
