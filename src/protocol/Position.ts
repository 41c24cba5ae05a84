import type { Stamp } from '../engine/api/ClusterCommand.ts';

/** An exact moment of a run, with the number of commands before it. */
export interface Position extends Stamp {
  readonly commands: number;
}
