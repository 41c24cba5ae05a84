import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';

/** What the layout of a job arranges. The dock is a movable part. */
export interface LayoutProps {
  readonly machines: ExpectedMachines;
  readonly dock: HTMLElement;
}
