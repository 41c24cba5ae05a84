import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../../../protocol/rows.ts';
import { podLabel } from '../../../../base/graph/podLabel.ts';
import { podMark } from '../../../../base/graph/podMark.ts';
import { Mark } from '../../../../base/kit/Mark.tsx';
import { WorkloadChip } from '../../../../base/kit/WorkloadChip.tsx';
import type { ClusterView } from '../../../../base/stores/clusterStore.ts';
import { workloadName, workloadNamed } from '../../../../base/stores/workloads.ts';

const NAME_MAX = 14;

interface Props {
  readonly pod: PodRow;
  readonly objects: ClusterView['objects'];
  /** Its status and restarts are written below its name. */
  readonly worded?: boolean;
  /** How much of a generated name is written. The default is the workload and the random end. */
  readonly name?: 'whole' | 'end' | undefined;
  readonly marked?: boolean;
}

/** A Pod at the size of a lecture. */
export function PodCard({ pod, objects, worded = false, name, marked }: Props) {
  const { t } = useTranslation('canvas');
  const workload = workloadName(pod, objects);
  const { letter, hue } = workloadNamed(pod.namespace, workload);
  const [stem, end] = podLabel(pod.name, workload, name === 'whole' ? Infinity : NAME_MAX);
  return (
    <div
      className={`slide-pod ${pod.class} ${marked ? 'marked' : ''}`}
      data-id={`Pod/${pod.namespace}/${pod.name}`}
    >
      <WorkloadChip letter={letter} hue={hue} />
      <b className="cut">{name === 'end' && end.startsWith('…') ? end : stem + end}</b>
      <Mark name={podMark(pod)} size={24} />
      <span className={worded ? 'status' : 'sr'}>{pod.status}</span>
      {worded && pod.restarts > 0 && (
        <span className="restarts">{t('restarts', { count: pod.restarts })}</span>
      )}
    </div>
  );
}
