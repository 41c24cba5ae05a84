import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { EndpointSlice } from '../../../engine/api/discovery/endpointslice/fields.ts';
import type { ProxyCase, ProxyStep } from './ProxyReplay.ts';

/** The node, and the changes of each step. */
export interface CiliumInput {
  readonly config: Pick<ProxyCase['config'], 'nodeName' | 'nodeIPs' | 'nodeLabels'>;
  readonly steps: readonly Pick<ProxyStep, 'changes'>[];
}

/** The maps without IDs: a line for each address, under `frontend ADDRESS` or `backend ADDRESS`. */
export type MapEntries = Readonly<Record<string, string>>;

/** The entries that a step has changed; null for a removed one. */
export type ChangedEntries = Readonly<Record<string, string | null>>;

/** One recorded case. Without `steps`, its input is the proxy case of the same name. */
export interface CiliumCase extends Partial<CiliumInput> {
  readonly maps?: readonly ChangedEntries[];
  /** With `enable-service-topology`; only for a case that has hints or a preference. */
  readonly mapsWithTopology?: readonly ChangedEntries[];
}

/** What a frontend has in all of the maps. */
export interface FrontendFacts {
  readonly flags: string;
  readonly count: number;
  /** The number of slots behind the counted ones. */
  readonly qcount: number;
  readonly slots: readonly string[];
  readonly affinitySeconds: number;
  /** The backends to which an affinity holds. */
  readonly affinityMatches: readonly string[];
  readonly sourceRanges: readonly string[];
}

/** An object that a step applies or deletes. */
export interface ChangedObject {
  /** `KIND/NAMESPACE/NAME` */
  readonly key: string;
  readonly isDeleted: boolean;
  readonly object: (Service | EndpointSlice) & { readonly kind?: string };
}

/** Returns a case's input; `read` loads a file by its path from the folder of the kind. */
export function inputOf(name: string, c: CiliumCase, read: (name: string) => unknown): CiliumInput {
  return (c.steps ? c : read(`../proxy/${name}`)) as CiliumInput;
}

/** Returns a step's objects. Failed and forced syncs concern only kube-proxy. */
export function objectsOf({ changes }: CiliumInput['steps'][number]): readonly ChangedObject[] {
  return changes.flatMap(({ op, object }) => {
    if (!object) return [];
    const { metadata } = object as Service;
    const key = `${object.kind}/${metadata?.namespace}/${metadata?.name}`;
    return [{ key, isDeleted: op === 'delete', object: object as ChangedObject['object'] }];
  });
}

/** Returns a frontend's line, without the facts that are empty or 0. */
export function frontendLine(facts: FrontendFacts): string {
  const values = {
    count: facts.count,
    qcount: facts.qcount,
    slots: facts.slots.join(),
    affinity: facts.affinitySeconds,
    matches: facts.affinityMatches.toSorted().join(),
    ranges: facts.sourceRanges.toSorted().join(),
  };
  const stated = Object.entries(values).filter(([, value]) => value);
  return [facts.flags, ...stated.map(([name, value]) => `${name}=${value}`)].join(' ');
}

/** Returns what each step has changed, from the entries after each. */
export function changesOf(steps: readonly MapEntries[]): readonly ChangedEntries[] {
  return steps.map((now, i) => {
    const before = steps[i - 1] ?? {};
    const changed = Object.keys({ ...before, ...now }).filter((key) => before[key] !== now[key]);
    return Object.fromEntries(changed.sort().map((key) => [key, now[key] ?? null]));
  });
}
