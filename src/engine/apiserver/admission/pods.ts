import type { Pod } from '../../api/core/pod/fields.ts';
import { pathSegment } from '../../api/meta/validateObjectMeta.ts';
import type { Attributes } from './Attributes.ts';

/** Returns the Pod of a request to the Pod itself; undefined for other requests. */
export function podOf(a: Attributes): Pod | undefined {
  return a.kind.kind === 'Pod' && a.subresource === '' ? a.object : undefined;
}

/** Returns the Pod that a request creates. */
export function newPodOf(a: Attributes): Pod | undefined {
  return a.operation === 'CREATE' ? podOf(a) : undefined;
}

/** Returns the API client's error for an invalid resource name, or undefined. */
export function oddName(name: string): string | undefined {
  const wrong = pathSegment(name);
  if (wrong.length === 0) return undefined;
  return `invalid resource name ${JSON.stringify(name)}: [${wrong.join(' ')}]`;
}
