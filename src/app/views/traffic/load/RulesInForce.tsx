import { useTranslation } from 'react-i18next';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { programmed } from './programmed.ts';

const KINDS = ['request', 'work'] as const;
const NODES_MAX = 30;

/** How long it took from a Pod's readiness until the rules of each node led to it. */
export function RulesInForce() {
  const { t } = useTranslation('lab');
  const second = useTime((s) => Math.floor(s.now / 1_000_000));
  const { value } = useAsked({ ask: 'trace', kinds: KINDS }, second);
  const newest = programmed(value ?? []);
  if (!newest) return null;
  const more = newest.nodes.length - NODES_MAX;
  return (
    <section className="in-force" aria-label={t('inForce')} data-id="table/in-force">
      <h3>{t('inForceOf', { pod: newest.pod })}</h3>
      <dl>
        {newest.nodes.slice(0, NODES_MAX).map(({ node, us }) => (
          <div key={node}>
            <dt>{node}</dt>
            <dd>{duration(us)}</dd>
          </div>
        ))}
      </dl>
      {more > 0 && <p className="dim">{t('andMore', { n: formatNumber(more) })}</p>}
    </section>
  );
}
