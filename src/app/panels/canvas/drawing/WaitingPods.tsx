import { type CSSProperties, memo } from 'react';
import { useTranslation } from 'react-i18next';
import { rectStyle } from '../../../base/kit/geometry.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import { queueOf } from '../../../base/graph/queue.ts';
import { labelWorkloads } from '../../../base/stores/labelWorkloads.ts';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import { PodItem } from './PodItem.tsx';
import type { PodMarks } from './PodMarks.ts';
import type { MapFacts } from '../facts/readMap.ts';

interface Props extends Pick<MapFacts, 'waiting'> {
  readonly marks: PodMarks;
  readonly layout: Layout;
}

/** Renders the Pods without a node on the API line, until they are bound. */
export const WaitingPods = memo(function WaitingPods({
  waiting: { pods, selected },
  marks,
  layout,
}: Props) {
  const { t } = useTranslation('canvas');
  if (pods.length === 0) return null;
  const queue = queueOf(layout, pods.length);
  const { shown, podWidth, h } = queue;
  const size = h > 40 ? 'card' : 'slim';
  const more = pods.length - shown;
  const last =
    pods.slice(shown).find(({ row }) => keyOfRow('Pod', row) === marks.explained) ??
    pods[shown - 1]!;
  const drawn = [...pods.slice(0, shown - 1), last];
  const labels = labelWorkloads(drawn.map(({ row }) => row));
  const style = { ...rectStyle(queue), '--gap': `${queue.gap}px` } as CSSProperties;
  return (
    <ul className="unplaced" style={style} aria-label={t('waitingPods')}>
      {drawn.map((pod) => (
        <PodItem
          key={pod.row.uid}
          uid={pod.row.uid}
          {...pod}
          {...{ size, h, labels }}
          w={podWidth}
          lost={false}
          isSelected={pod.row.uid === selected}
          hasMenu={!layout.apiOnly}
          notes={marks.notes}
        />
      ))}
      {more > 0 && (
        <li className="more" title={t('morePods', { count: more })}>
          +{more}
        </li>
      )}
    </ul>
  );
});
