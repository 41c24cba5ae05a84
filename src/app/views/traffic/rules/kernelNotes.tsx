import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../../protocol/questions.ts';
import { duration } from '../../../base/kit/clock.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import { LEFT } from '../view/breakages.ts';
import { programmed, PROGRAMMING } from './programmed.ts';

/** How long it took from the newest Pod's readiness until the rules of every node led to it. */
export function RulesInForce() {
  const { t } = useTranslation('kernel');
  const newest = programmed(useAsked(PROGRAMMING, useSampleTick()).value ?? []);
  if (!newest) return null;
  const { node, us } = newest.nodes.reduce((a, b) => (b.us > a.us ? b : a));
  return (
    <p className="kernel-note" data-id="rules/in-force">
      {t('inForce')} <b>{duration(us)}</b>{' '}
      <span className="dim">{t('inForceOf', { pod: newest.pod, node })}</span>
    </p>
  );
}

interface Props {
  readonly table: NonNullable<Answers['connections']>;
  readonly mode: string;
}

/** Counts a node's open connections to a Pod that the user has taken out of its Service. */
export function LeftConnections({ table, mode }: Props) {
  const { t } = useTranslation('kernel');
  const left = useCluster(({ pods }) => [...pods.values()].find(({ labels }) => LEFT in labels));
  const open = table.rows.filter(
    ({ state, reply }) => state === 'ESTABLISHED' && reply.startsWith(`${left?.ip}:`),
  );
  if (!left || open.length === 0) return null;
  return (
    <p className="kernel-note prose" data-id="scene/standing">
      <b>{t('left.standing', { pod: left.name, count: open.length })}</b>{' '}
      {t(computedKey(`kernel:left.${mode}`))}
    </p>
  );
}

/** A node keeps only its last connections, which steady requests replace within seconds. */
export function OtherConnection() {
  const { t } = useTranslation('kernel');
  return <p className="kernel-note prose">{t('way.other')}</p>;
}
