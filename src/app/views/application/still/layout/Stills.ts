import type { Application } from '../../../../../protocol/application.ts';
import type { Journey } from '../../../../../protocol/journey.ts';
import type { Finding } from '../../../../../protocol/problems.ts';
import type { RuleFacts } from '../../../../base/stores/RuleFacts.ts';
import type { Changes } from '../../diagram/layout/Changes.ts';
import type { RuleRoom } from '../../diagram/layout/Drawing.ts';

/** One moment or run of a still diagram. */
export interface StillState {
  readonly facts: Application;
  /** The problems that get a callout. */
  readonly findings: readonly Finding[];
  readonly changes: Changes;
  readonly rules: RuleFacts;
  readonly journey: Journey | undefined;
}

/** The states that share one layout, from the earliest to the latest, and what they are about. */
export interface Stills {
  readonly states: readonly StillState[];
  /** The keys of what must stay in view. Without any, nothing is dropped. */
  readonly subject: readonly string[];
  /** The keys of what is drawn with all that is connected to it, while the rest is left out in any room. */
  readonly focus: readonly string[];
  /** A Namespace that is open in any case, or ''. */
  readonly namespace: string;
  /** The keys of what the picture points at. */
  readonly lit: readonly string[];
  /** A request comes from the browser. */
  readonly hasBrowser: boolean;
  /** A card has the bar of a rollout above it. */
  readonly hasRollouts: boolean;
  readonly ruleRoom?: RuleRoom | undefined;
}
