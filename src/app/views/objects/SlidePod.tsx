import type { PodRow } from '../../../protocol/rows.ts';
import { PodCard } from '../../base/draw/cards.tsx';

/** A Pod of the cluster, with the word with which it is marked. */
export function SlidePod({ pod, tag }: { pod: PodRow; tag?: string | undefined }) {
  return (
    <PodCard
      pod={{ ...pod, condition: pod }}
      className={tag ? 'marked' : ''}
      data-id={`Pod/${pod.namespace}/${pod.name}`}
    >
      {tag && <b className="tag">{tag}</b>}
      <span className="sr">{pod.status}</span>
    </PodCard>
  );
}
