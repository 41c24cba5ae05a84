import type { PodInside } from '../../../../protocol/podInside.ts';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { StillPod } from './StillPod.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import './runPod.css';

/** A Pod's containers, volumes and files at the end of a run. */
export function RunPod({ facts: pod, box, size }: DrawingProps<PodInside>) {
  return (
    <PictureFrame box={box} layouts={fluidLayouts(size)} className="slide-lab">
      {({ room }) => <StillPod pod={pod} size={room} />}
    </PictureFrame>
  );
}
