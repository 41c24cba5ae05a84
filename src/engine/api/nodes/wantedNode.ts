import type { Node } from '../core/node/fields.ts';
import type { NodeSelectorTerm, Pod } from '../core/pod/fields.ts';

export const HOSTNAME_LABEL = 'kubernetes.io/hostname';

/** Returns the terms of a Pod's required node affinity. */
export function requiredTerms({ spec }: Pod): readonly NodeSelectorTerm[] {
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required?.nodeSelectorTerms ?? [];
}

/** Returns the values that a Pod asks for in a node's label, by its selector or else its required affinity. */
export function wantedValues(pod: Pod, label: string): readonly string[] {
  const selected = pod.spec?.nodeSelector?.[label];
  if (selected !== undefined) return [selected];
  return requiredTerms(pod)
    .flatMap((term) => term.matchExpressions ?? [])
    .flatMap(({ key, operator, values = [] }) =>
      key === label && operator === 'In' ? values : [],
    );
}

/** Returns the first hostname that a Pod selects, if no node has any of them. */
export function missingNodeName(pod: Pod, nodes: readonly Node[]): string | undefined {
  const names = wantedValues(pod, HOSTNAME_LABEL);
  const exists = (name: string): boolean =>
    nodes.some(({ metadata: m }) => m?.name === name || m?.labels?.[HOSTNAME_LABEL] === name);
  return names.some(exists) ? undefined : names[0];
}
