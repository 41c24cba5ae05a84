import { shortPodName } from '../../../../../protocol/podName.ts';
import type { PodRow } from '../../../../../protocol/rows.ts';
import { podMark } from '../../../../base/graph/podMark.ts';
import { Mark } from '../../../../base/kit/Mark.tsx';
import { WorkloadChip } from '../../../../base/kit/WorkloadChip.tsx';
import { workloadNamed } from '../../../../base/stores/workloads.ts';

interface Props {
  readonly pod: PodRow;
  /** The word with which it is marked. */
  readonly tag?: string | undefined;
  readonly address?: string;
}

/** A Pod at the size of a lecture. */
export function PodCard({ pod, tag, address }: Props) {
  const { letter, hue } = workloadNamed(pod.namespace, pod.workload);
  return (
    <div
      className={`slide-pod ${pod.class} ${tag ? 'marked' : ''}`}
      data-id={`Pod/${pod.namespace}/${pod.name}`}
    >
      <WorkloadChip letter={letter} hue={hue} />
      <b className="cut">{shortPodName(pod.name, pod.workload)}</b>
      {tag && <small>{tag}</small>}
      {address && <span className="dim">{address}</span>}
      <Mark name={podMark(pod)} size={24} />
      <span className="sr">{pod.status}</span>
    </div>
  );
}
