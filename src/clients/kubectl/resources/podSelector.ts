import { selectorText } from '../../../engine/api/helpers/labelSelector.ts';
import { labelsAt, maybeMap } from '../print/read.ts';

/** Returns the Pod selector of an object (a Deployment, a Service …), or '' if it has none. */
export function podSelector(object: unknown): string {
  const selector = selectorText(maybeMap(object, 'spec.selector'));
  if (selector !== '') return selector;
  return Object.entries(labelsAt(object, 'spec.selector'))
    .filter(([, v]) => typeof v === 'string')
    .map(([k, v]) => `${k}=${v}`)
    .join(',');
}
