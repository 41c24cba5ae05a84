import type { Layout, MachineRect } from '../../../base/graph/layout.ts';
import type { CommonFacts, MachineFacts } from '../facts/readMap.ts';
import type { PodMarks } from './PodMarks.ts';

/** What a machine and its parts are drawn from. */
export interface MachineProps {
  readonly machine: MachineFacts;
  readonly common: CommonFacts;
  readonly marks: PodMarks;
  readonly layout: Layout;
  /** The machine's own part of the layout. */
  readonly card: MachineRect;
}
