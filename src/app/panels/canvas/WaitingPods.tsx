import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import { rectStyle } from '../../base/kit/geometry.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { queueOf } from '../../base/graph/queue.ts';
import { labelWorkloads } from '../../base/stores/labelWorkloads.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { PodItem } from './PodItem.tsx';
import { usePodMarks } from './rules/podMarks.ts';
import { usePods } from './usePods.ts';

/** Renders the Pods without a node on the API line, until they are bound. */
export function WaitingPods({ layout }: { layout: Layout }) {
  const { t } = useTranslation('canvas');
  const pods = usePods('');
  const explained = usePodMarks((s) => s.explained);
  if (pods.length === 0) return null;
  const queue = queueOf(layout, pods.length);
  const { shown, podWidth, h } = queue;
  const size = h > 40 ? 'card' : 'slim';
  const more = pods.length - shown;
  const last =
    pods.slice(shown).find((pod) => keyOfRow('Pod', pod) === explained) ?? pods[shown - 1]!;
  const drawn = [...pods.slice(0, shown - 1), last];
  const labels = labelWorkloads(drawn);
  const style = { ...rectStyle(queue), '--gap': `${queue.gap}px` } as CSSProperties;
  return (
    <ul className="unplaced" style={style} aria-label={t('waitingPods')}>
      {drawn.map(({ uid }) => (
        <PodItem key={uid} uid={uid} size={size} w={podWidth} h={h} lost={false} labels={labels} />
      ))}
      {more > 0 && (
        <li className="more" title={t('morePods', { count: more })}>
          +{more}
        </li>
      )}
    </ul>
  );
}
