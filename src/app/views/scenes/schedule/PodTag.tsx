import type { ShownPod } from '../../../../protocol/scheduling.ts';
import { podLabel } from '../../../base/graph/podLabel.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { namespaceIn, podName, shownName } from './podName.ts';

const NAME_MAX = 13;
const CARD_NAME_MAX = 11;

/** The chip of a Pod's workload. */
export function PodChip({ pod }: { pod: ShownPod }) {
  const { letter, hue } = workloadNamed(namespaceIn(pod), pod.workload);
  return <WorkloadChip letter={letter} hue={hue} />;
}

/** A Pod within a line: its chip and its name. */
export function PodTag({ pod }: { pod: ShownPod }) {
  return (
    <span className="sched-pod-tag">
      <PodChip pod={pod} />
      <b>{shownName(pod, NAME_MAX)}</b>
    </span>
  );
}

/** The Pod that is being scheduled; `count` Pods share the card. */
export function PodCard({ pod, count = 1 }: { pod: ShownPod; count?: number }) {
  const [stem, end] = podLabel(podName(pod), pod.workload, CARD_NAME_MAX);
  return (
    <span className="sched-pod" data-id="schedule/pod">
      <PodChip pod={pod} />
      <span>
        <span className="name">
          <b>{stem}</b>
          {end}
        </span>
        <small>Pending</small>
      </span>
      {count > 1 ? <strong>× {count}</strong> : <Mark name="pending" />}
    </span>
  );
}
