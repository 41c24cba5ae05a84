import type { Pod } from '../../api/core/pod/fields.ts';
import { selects } from '../../api/helpers/labelSelector.ts';
import type { LabelSelector } from '../../api/meta/ObjectMeta.ts';

/** Pods by namespace and labels. */
export interface Selection {
  /** Is absent for all namespaces. */
  readonly namespace?: string;
  readonly selector: LabelSelector | undefined;
}

/** Returns whether a Pod is in a selection. */
export function isSelected({ namespace, selector }: Selection, { metadata }: Pod): boolean {
  const isInside = namespace === undefined || namespace === (metadata?.namespace ?? '');
  return isInside && selects(selector, metadata?.labels);
}

/** Returns a label that all Pods of a selection have. */
export function requiredLabel({ selector }: Selection): readonly [string, string] | undefined {
  return Object.entries(selector?.matchLabels ?? {})[0];
}

/** Returns the index term of a selection. Each of its Pods has it among `podTerms`. */
export function selectionTerm(selection: Selection): string {
  const { namespace } = selection;
  return namespace === undefined ? '' : `${namespace}/${requiredLabel(selection)?.join('=') ?? ''}`;
}

/** Returns the index terms of all selections that can have a Pod. */
export function podTerms({ metadata: { namespace = '', labels = {} } = {} }: Pod): string[] {
  const pairs = Object.entries(labels).map(([key, value]) => `${namespace}/${key}=${value}`);
  return ['', `${namespace}/`, ...pairs];
}
