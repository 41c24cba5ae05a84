import type { Application, AppWorkload } from '../../../../protocol/application.ts';
import type { Draft } from '../../../base/stores/draftStore.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';
import type { LiveChanges } from './changes/useLiveChanges.ts';
import type { DraftPart, RuleRoom, Setting } from './layout/Drawing.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import type { Scales } from './layout/scales.ts';

/** What the live diagram draws. */
interface State extends Pick<Setting, 'findings'>, Pick<LiveChanges, 'changes' | 'subject'> {
  readonly facts: Application;
  readonly rules: RuleFacts;
  readonly ruleRoom: RuleRoom;
}

/** The running cluster. */
export type NowState = State & LiveChanges;

/** What Apply would make of it. */
export interface DraftState extends State, Pick<Draft, 'renamed'>, Pick<Setting, 'chip'> {
  /** Its facts with generated names and addresses, which will need room after Apply. */
  readonly outcome: Application;
  readonly part: DraftPart;
  /** Returns the slots of a workload's Pods, given those that it has now. */
  readonly slotsAfter: (workload: AppWorkload, former: readonly string[]) => readonly string[];
  /** The cluster has no application yet. */
  readonly isFirst: boolean;
  /** There is nothing to draw. */
  readonly isEmpty: boolean;
}

/** A draft that shares the layout of the cluster. One that was `applied` only keeps the places of its objects. */
export interface Drafting {
  readonly draft: DraftState;
  readonly is: 'shown' | 'hidden' | 'applying' | 'applied';
}

/** The cluster, and the draft that shares its layout. */
export interface States {
  readonly now: NowState;
  readonly drafting: Drafting | undefined;
}

/** The diagram's panel. In a scrolling page its height is infinite. */
export interface Panel extends Size, Pick<Setting, 'stacked' | 'savesHeight' | 'dropsNotes'> {
  /** What the window leaves it without the inspector and the dock. Only this decides the layout. */
  readonly box: Size & Pick<Setting, 'stacked'>;
  readonly scales: Scales;
  /** The least size of a name in the overview, px. */
  readonly leastName: number;
  /** The overview is planned for this box. Elsewhere it has one plan, which is scaled. */
  readonly hasOwnPlan: boolean;
  /** Even two or three workloads get a focus if they do not fit. */
  readonly isWhole: boolean;
  /** System Namespaces have a card even if nothing calls them. */
  readonly showsSystem: boolean;
  /** It is a presentation or a block. */
  readonly alone: boolean;
  /** The browser is only an address bar above it. */
  readonly hasBar: boolean;
}
