import type { Application, AppWorkload } from '../../../../protocol/application.ts';
import type { Draft } from '../../../base/stores/draftStore.ts';
import type { RuleFacts } from '../../../base/stores/ruleStore.ts';
import type { LiveChanges } from './changes/useLiveChanges.ts';
import type { DraftPart, RuleRoom, Setting } from './layout/Drawing.ts';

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
