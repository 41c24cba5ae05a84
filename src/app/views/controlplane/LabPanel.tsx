import type { DrawingProps } from '../../base/picture/PictureEntry.ts';
import { WholePanel } from '../../base/picture/WholePanel.tsx';
import { ControlPlaneLab } from './ControlPlaneLab.tsx';

/** The control plane's panel as a picture. */
export function LabPanel({ box }: DrawingProps<unknown>) {
  return (
    <WholePanel box={box} wideFrom={900}>
      <ControlPlaneLab />
    </WholePanel>
  );
}
