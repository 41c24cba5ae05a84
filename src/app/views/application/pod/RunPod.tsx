import type { PodInside } from '../../../../protocol/podInside.ts';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { StillPod } from './StillPod.tsx';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import './runPod.css';

/** A Pod's containers, volumes and files at the end of a run. */
export function RunPod({ picture, facts: pod, box, size }: DrawingProps<PodInside | undefined>) {
  if (!pod) return <Unpictured sentence={absentSentence(picture.inside)} />;
  return (
    <PictureFrame box={box} layouts={fluidLayouts(size)} className="slide-lab">
      {({ room }) => <StillPod pod={pod} size={room} />}
    </PictureFrame>
  );
}
