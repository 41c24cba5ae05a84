import type { PodRow } from '../../../../../protocol/rows.ts';
import { PodCard } from '../../../../base/draw/cards.tsx';

/** A Pod of the cluster, with its address or the word with which it is marked. */
export function SlidePod({
  pod,
  tag,
  address,
}: {
  pod: PodRow;
  tag?: string | undefined;
  address?: string;
}) {
  return (
    <PodCard
      pod={{ ...pod, condition: pod }}
      className={tag ? 'marked' : ''}
      data-id={`Pod/${pod.namespace}/${pod.name}`}
    >
      {tag && <b className="tag">{tag}</b>}
      {address && <span className="dim">{address}</span>}
      <span className="sr">{pod.status}</span>
    </PodCard>
  );
}
