import { useTranslation } from 'react-i18next';
import { shortPodName } from '../../../../protocol/podName.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { Card } from '../../../base/kit/Card.tsx';
import { SLOTS } from '../path/tally.ts';
import type { Remarks } from '../../../base/picture/Remarks.ts';
import type { RowsProps } from './RequestRows.tsx';

const pickerOf = ({ setting }: RequestPath): string => setting.scheduler || setting.mode;

function podOf({ setting, answeredBy }: RequestPath): string {
  const pod = setting.backends[answeredBy];
  return pod ? shortPodName(pod.name, pod.workload) : '';
}

function PodNumber({ index }: { index: number }) {
  if (index < 0) return <i />;
  return (
    <span className="pick centring" style={{ background: `var(--w${(index % 6) + 1})` }}>
      {index + 1}
    </span>
  );
}

/** The Pod that answered each of a step's requests, in a row for each scheduler of ipvs and each other mode. */
export function PickRows({ requests, remarks, isBefore }: RowsProps & { remarks: Remarks }) {
  const { t } = useTranslation('lecture');
  const backends = requests
    .flatMap(({ setting }) => setting.backends)
    .sort((a, b) => a.ip.localeCompare(b.ip, 'en', { numeric: true }));
  const pods = [...new Set(backends.map((pod) => shortPodName(pod.name, pod.workload)))];
  return (
    <Card className="slide-card grow slide-requests picks flex-column">
      {[...new Set(requests.map(pickerOf))].map((picker) => (
        <div key={picker}>
          <b>
            {picker} <small>{remarks.get(picker)}</small>
          </b>
          {requests
            .filter((r) => pickerOf(r) === picker)
            .slice(0, SLOTS)
            .map((r) => (
              <PodNumber key={r.id} index={isBefore ? -1 : pods.indexOf(podOf(r))} />
            ))}
        </div>
      ))}
      <p>
        {t('picked')}
        {pods.map((name, i) => (
          <span key={name}>
            <PodNumber index={i} /> {name}
          </span>
        ))}
      </p>
    </Card>
  );
}
