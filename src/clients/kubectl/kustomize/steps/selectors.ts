import { parseLabelSelector } from '../../../../engine/api/helpers/parseLabelSelector.ts';
import { matches, SelectorError } from '../../../../engine/api/helpers/Requirement.ts';
import { BuildError } from '../BuildError.ts';
import type { Selector } from '../config/Kustomization.ts';
import type { Resource } from '../Resource.ts';
import type { ResourceId } from '../ResourceId.ts';
import { matchesPattern } from '../tree/fieldPath.ts';

function matchesWhole(pattern: string | undefined, text: string): boolean {
  return !pattern || matchesPattern(`^(?:${pattern})$`, text);
}

/** The fields of a selector that are patterns. */
export const ID_FIELDS = ['group', 'version', 'kind', 'name', 'namespace'] as const;

/** Refuses a selector with an invalid pattern, such as `*`. */
export function checkPatterns(selector: Selector): void {
  for (const field of ID_FIELDS) matchesWhole(selector[field], '');
}

/** Returns whether the patterns of a selector match an id. */
export function matchesId(selector: Selector, id: ResourceId): boolean {
  return ID_FIELDS.every((field) => matchesWhole(selector[field], id[field]));
}

/** Returns whether a resource has the labels and annotations that a selector asks for. */
export function matchesMetadata(selector: Selector, r: Resource): boolean {
  const { labelSelector = '', annotationSelector = '' } = selector;
  try {
    return (
      matches(parseLabelSelector(labelSelector), r.strings('labels')) &&
      matches(parseLabelSelector(annotationSelector), r.strings('annotations'))
    );
  } catch (error) {
    throw error instanceof SelectorError ? new BuildError(error.message) : error;
  }
}

/** Returns the targets of a patch. Name and namespace may each be the first or the current one. */
export function patchTargets(all: readonly Resource[], selector: Selector): Resource[] {
  checkPatterns(selector);
  const { name, namespace, ...others } = selector;
  return all.filter((r) => {
    const ids = [r.originalId, r.id];
    return (
      ids.some((id) => matchesWhole(namespace, id.scope)) &&
      ids.some((id) => matchesWhole(name, id.name)) &&
      matchesId(others, r.id) &&
      matchesMetadata(selector, r)
    );
  });
}
