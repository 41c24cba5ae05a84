import type { Layout, Place } from '../../../base/graph/layout.ts';
import type { CommonFacts, MachineFacts } from '../facts/MapFacts.ts';
import type { PodMarks } from './PodMarks.ts';

/** What a machine and its parts are drawn from. */
export interface MachineProps {
  readonly machine: MachineFacts;
  readonly common: CommonFacts;
  readonly marks: PodMarks;
  readonly layout: Layout;
  /** The machine's own part of the layout. */
  readonly place: Place;
}
