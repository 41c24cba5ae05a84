import type { PodInside } from '../../../../protocol/podInside.ts';
import { StillPod } from './StillPod.tsx';
import { absentSentence } from '../../../base/picture/absentSentence.ts';
import { Panel } from '../../../base/picture/Panel.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import './runPod.css';

/** A Pod's containers, volumes and files at the end of a run. */
export function RunPod({ picture, facts: pod, box, size }: DrawingProps<PodInside | undefined>) {
  if (!pod) return <Unpictured sentence={absentSentence(picture.inside)} />;
  return <Panel {...{ box, size }}>{(room) => <StillPod pod={pod} size={room} />}</Panel>;
}
