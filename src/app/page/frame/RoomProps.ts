import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';

/** What the layout of a job arranges. The task strip and the dock are movable parts. */
export interface RoomProps {
  readonly machines: ExpectedMachines;
  readonly task: HTMLElement;
  readonly dock: HTMLElement;
}
