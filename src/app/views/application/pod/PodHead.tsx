import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { podMark } from '../../../base/graph/podMark.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import type { Workload } from '../../../base/stores/workloads.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { PodControls } from './PodControls.ts';

/** The Pod's name, place and state, with Delete and Close. */
export function PodHead({ pod, workload }: { pod: PodInside; workload: Workload }) {
  const { t } = useTranslation('pod');
  const controls = use(PodControls);
  const { node, ip, status, ready, wanted } = pod;
  const place = node === '' ? 'place.none' : ip === '' ? 'on' : 'place';
  return (
    <header className="inside-head flex-wrap">
      <WorkloadChip {...workload} />
      <div className="inside-head-name side-text">
        <h2>
          <b translate="no">{pod.name}</b> Pod
        </h2>
        <p>
          <RichText text={t(place, { node, ip })} />
        </p>
      </div>
      <p className="inside-head-state flex-row">
        <Mark name={podMark(pod)} />
        {status === 'Running' ? t('ready', { ready, wanted }) : status}
      </p>
      <Controls>{controls && <controls.PodButtons pod={pod} />}</Controls>
    </header>
  );
}
