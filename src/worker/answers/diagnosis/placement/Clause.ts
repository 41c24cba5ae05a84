import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { NodeInfo } from '../../../../engine/scheduler/framework/NodeInfo.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { Trial } from '../../rulings/NodeRefusal.ts';
import { listedNames } from '../listed.ts';
import type { Fault } from '../Rule.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** A workload whose Pod the scheduler has tried on all nodes. */
export interface Placing {
  readonly w: WorkloadSubject;
  readonly trial: Trial;
  readonly nodes: readonly NodeInfo[];
}

/** Why a filter refuses some nodes. */
export interface Clause extends Partial<Pick<Fault, 'field' | 'counterparts' | 'selector'>> {
  /** One sentence, which can stand alone. */
  readonly head: Worded;
  /** What follows it if these nodes have come closest. */
  readonly details?: readonly Worded[];
  /** The other nodes whose refusal matters then. The default is all. */
  readonly others?: (node: NodeInfo) => boolean;
  /** What follows their reasons. */
  readonly last?: Worded | undefined;
}

/** Lists nodes. The Korean text ends in a vowel, and `verb` picks the English form for their number. */
export function nodeList(nodes: readonly { readonly name: string }[]) {
  const { en, ko } = listedNames(nodes.map(({ name }) => name));
  const verb = (one: string, many: string): string => (nodes.length === 1 ? one : many);
  return { en, ko: `${ko} 노드`, verb };
}

/** Returns the name of a Pod, with its Namespace if that is another. */
export function podName(w: WorkloadSubject, { metadata: { name, namespace } = {} }: Pod): string {
  return namespace === w.namespace ? `${name}` : `${namespace}/${name}`;
}

/** Marks a sentence as the lead of a problem. */
export function bold({ en, ko }: Worded): Worded {
  return { en: `**${en}**`, ko: `**${ko}**` };
}
