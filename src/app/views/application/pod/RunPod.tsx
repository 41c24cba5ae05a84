import { parseKey } from '../../../../protocol/keys.ts';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { Drawing } from './Drawing.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import './runPod.css';

/** Without their buttons, the containers of a Pod need less width than in the page, px. */
const COLUMN_W = 226;

/** A Pod's containers, volumes and files at the end of a run. */
export function RunPod({ facts: pod, place }: DrawingProps<PodInside>) {
  const workload = workloadNamed(pod.namespace, parseKey(pod.workload).name);
  return (
    <PictureFrame box={place.box} layouts={fluidLayouts(place)} className="slide-lab">
      {({ box }) => (
        <div className="inside flex-column">
          <div className="inside-room fills">
            <Drawing
              {...{ pod, workload }}
              box={box}
              plugs={[]}
              showsCauses
              columnWidth={COLUMN_W}
            />
          </div>
        </div>
      )}
    </PictureFrame>
  );
}
