import type { ShownPod } from '../../../../protocol/scheduling.ts';
import { PodCard } from '../../../base/draw/cards.tsx';
import { PENDING } from '../../../base/draw/things.ts';
import { drawnPod, podName } from './podName.ts';

/** The Pod that is being scheduled; `count` Pods share the card. */
export function PendingPod({ pod, count = 1 }: { pod: ShownPod; count?: number }) {
  return (
    <PodCard
      pod={{ ...drawnPod(pod), condition: PENDING }}
      note={count > 1 ? `Pending × ${count}` : 'Pending'}
      title={podName(pod)}
      characters={Infinity}
      className="sched-pod"
      data-id="schedule/pod"
    />
  );
}
