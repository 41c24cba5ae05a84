import type { Assignment, SchedulingAnswer } from '../../../../protocol/scheduling.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import type { Fix } from './fixesOf.ts';
import { fixesOf } from './fixesOf.ts';
import type { NodeResult, Picture } from './Picture.ts';
import { hasRule, laterRefusal, pictureOf } from './Picture.ts';
import { namespaceIn } from './podName.ts';

/** A beat of the scene. `second` has the next replica's verdicts; in `rest` Pods fly together. */
export type Step =
  | 'filter'
  | 'score'
  | 'choose'
  | 'bind'
  | 'second'
  | 'rest'
  | 'pending'
  | 'preempt';

/** Everything that the scene draws. */
export interface Show {
  readonly steps: readonly Step[];
  readonly first: Picture;
  readonly second: Picture | undefined;
  /** The Pods that have steps of their own. */
  readonly explained: readonly Assignment[];
  /** The other Pods, which fly in the step `rest`. */
  readonly flights: readonly Assignment[];
  /** The number of Pods that wait for the same reasons. */
  readonly waiting: number;
  readonly fixes: readonly Fix[];
}

/** The props of a drawing of the scene. */
export interface ShowProps {
  readonly show: Show;
  readonly step: Step;
}

/** The props of a node's drawing. */
export interface NodeProps extends ShowProps {
  readonly node: NodeResult;
}

/** What a scene leaves to the other scenes of its story. */
export interface StoryPart {
  /** The Pods only fly, unless they have a rule of their own. */
  readonly brief: boolean;
  /** Only the Pods of this command are shown. */
  readonly root?: number;
  /** The story is about a machine, so it ends on the map even if a Pod still waits. */
  readonly isAside?: boolean;
}

interface ShowOptions extends StoryPart {
  readonly withFixes: boolean;
}

/** Maps the worker's answer to the steps of the scene. */
export function showOf(answer: SchedulingAnswer, { brief, withFixes, root }: ShowOptions): Show {
  const first = pictureOf(answer.first);
  const later = answer.later.filter(
    (a) => !isSystem(namespaceIn(a.pod)) && a.root === (root ?? a.root),
  );
  const { waiting } = answer;
  const show = { first, second: undefined, explained: [], flights: [], waiting, fixes: [] };
  if (!first.winner) {
    const steps: Step[] = answer.first.victims.length > 0 ? ['pending', 'preempt'] : ['pending'];
    return { ...show, steps, fixes: withFixes ? fixesOf(answer.help, first) : [] };
  }
  const explained = [{ pod: first.pod, node: first.winner.name }];
  if (brief && !hasRule(first))
    return { ...show, steps: ['rest'], flights: [...explained, ...later] };
  const hasSecond = later.some(({ pod }) => pod.key === answer.second?.pod.key);
  const second = hasSecond ? pictureOf(answer.second!) : undefined;
  const steps: Step[] = ['filter'];
  if (first.winner.score) steps.push('score', 'choose');
  steps.push('bind');
  if (second?.winner && (second.winner.score ?? laterRefusal(first, second))) {
    steps.push('second');
    explained.push({ pod: second.pod, node: second.winner.name });
  }
  const flights = later.filter(({ pod }) => explained.every((a) => a.pod.key !== pod.key));
  // With two Pods, `rest` shows the second one's way to its node. Saved lectures can name this step.
  if (later.length > 0) steps.push('rest');
  return { ...show, steps, second, explained, flights };
}

/** Returns the decision that a step is about. */
export function pictureAt({ show, step }: ShowProps): Picture {
  return (step === 'second' && show.second) || show.first;
}

/** Returns the keys of the Pods that the scene draws in place of the map. */
export function drawnKeys({ first, explained, flights }: Show): ReadonlySet<string> {
  return new Set([first, ...explained, ...flights].map(({ pod }) => pod.key));
}

/** Whether a step shows the filters' verdicts in full, and no scores. */
export function isFiltering(step: Step): boolean {
  return step === 'filter' || step === 'pending' || step === 'preempt';
}

/** Whether a node is drawn in full. A control-plane node that is only ruled out gets a stamp. */
export function needsBody(node: NodeResult, { fixes }: Show): boolean {
  const involved = node.victims.length > 0 || fixes.some((f) => f.node === node.name);
  return !node.controlPlane || node.verdict === 'fits' || involved;
}
