import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { NodeInfo } from '../../../../engine/scheduler/framework/NodeInfo.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { Trial } from '../../rulings/NodeRefusal.ts';
import type { Fault } from '../Rule.ts';
import { plain } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** The most names in a list; of more, one fewer is named and the others are counted. */
const NAMED_MAX = 4;

const AND = new Intl.ListFormat('en');

/** Compares names so that `worker-2` comes before `worker-10`. */
export const { compare: compareNames } = new Intl.Collator('en', { numeric: true });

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

/** Lists texts: `a, b, and c`, or `a, b, c, and 5 more`. */
export function listed(all: readonly string[]): Worded {
  const named = all.length > NAMED_MAX ? all.slice(0, NAMED_MAX - 1) : all;
  const rest = all.length - named.length;
  return {
    en: AND.format(rest > 0 ? [...named, `${rest} more`] : named),
    ko: `${named.join(', ')}${rest > 0 ? ` 외 ${rest}개` : ''}`,
  };
}

/** Lists values or names of the user in order, each once. */
export function listedNames(all: Iterable<string>): Worded {
  return listed([...new Set(all)].sort(compareNames).map((name) => plain(name) || '""'));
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

export function bold({ en, ko }: Worded): Worded {
  return { en: `**${en}**`, ko: `**${ko}**` };
}
