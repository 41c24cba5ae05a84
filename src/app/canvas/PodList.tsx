import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../protocol/rows.ts';
import { choosePods } from '../graph/choosePods.ts';
import { Mark } from '../kit/Mark.tsx';
import { shortName } from '../kit/shortName.ts';
import { useCluster } from '../stores/clusterStore.ts';
import { isSystem } from '../stores/isSystem.ts';
import { useView } from '../stores/viewStore.ts';
import { PodItem } from './PodItem.tsx';
import { useGone } from './useGone.ts';
import { usePods } from './usePods.ts';

const NONE: readonly PodRow[] = [];
const FOLDED_PX = 22;

/** Returns whether a Pod may be collapsed when space is short: a system Pod without problems. */
function folds(p: PodRow, own: string): boolean {
  return isSystem(p.namespace) && (p.class === 'good' || p.class === 'unknown') && p.uid !== own;
}

/** Renders as many of a node's Pods as fit, those with problems first. */
export function PodList({
  node,
  height,
  brief,
}: {
  node: string;
  height: number;
  brief?: boolean;
}) {
  const { t } = useTranslation('canvas');
  const pods = usePods(node);
  const lost = useCluster((s) => s.nodes[node]?.status === 'Unknown');
  const own = useView((s) => (pods.some((p) => p.uid === s.selected) ? s.selected : ''));
  const system = useView((s) => s.system);
  const setSystem = useView((s) => s.setSystem);
  const namespace = useView((s) => s.namespace);
  const rows = brief ? 'brief' : lost ? 'lost' : 'detailed';
  const calm = useMemo(() => {
    const room = namespace === '' && choosePods(pods, own, height, rows).more === 0;
    return system || room ? NONE : pods.filter((p) => folds(p, own));
  }, [pods, system, own, namespace, height, rows]);
  const { shown, more, folded } = useMemo(() => {
    const wanted = pods.filter(
      (p) => !calm.includes(p) && (namespace === '' || p.namespace === namespace),
    );
    const chosen = choosePods(wanted, own, height - (calm.length > 0 ? FOLDED_PX : 0), rows);
    // In a full card the visitor's Pods also take the row of the folded ones.
    const full = chosen.more > 0;
    return {
      ...(full ? choosePods(wanted, own, height, rows) : chosen),
      folded: !full && calm.length > 0,
    };
  }, [pods, calm, own, height, namespace, rows]);
  const gone = useGone(pods);
  return (
    <ul className="pods" aria-label={t('podsOf', { node })}>
      {shown.map((uid) => (
        <PodItem key={uid} uid={uid} lost={lost} />
      ))}
      {gone.map((p) => (
        <li key={`gone ${p.uid}`} className="pod leaving gone" aria-hidden="true">
          <Mark name="terminating" />
          <span className="cut">{shortName(p.name, 20)}</span>
        </li>
      ))}
      {more > 0 && <li className="more">{t('morePods', { count: more })}</li>}
      {folded && (
        <li className="folded">
          <button type="button" className="nopan" tabIndex={-1} onClick={() => setSystem(true)}>
            <Mark name={lost ? 'unknown' : 'ready'} size={13} />
            {t('systemPods', { count: calm.length })}
          </button>
        </li>
      )}
    </ul>
  );
}
