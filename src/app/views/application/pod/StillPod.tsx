import { parseKey } from '../../../../protocol/keys.ts';
import type { PodInside } from '../../../../protocol/podInside.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { Drawing } from './Drawing.tsx';

/** Without their buttons, the containers of a Pod need less width than in the page, px. */
const COLUMN_W = 226;

/** Inside a Pod, without the page's frame. */
export function StillPod({ pod, size }: { readonly pod: PodInside; readonly size: Size }) {
  const workload = workloadNamed(pod.namespace, parseKey(pod.workload).name);
  return (
    <div className="inside flex-column">
      <div className="inside-room fills">
        <Drawing {...{ pod, size, workload }} columnWidth={COLUMN_W} />
      </div>
    </div>
  );
}
