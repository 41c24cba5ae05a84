import type { ShowProps } from './Show.ts';
import { isFiltering, pictureAt } from './Show.ts';

/** Returns the fields of the Pod that rule nodes out if the step is about that, and otherwise those that are scored. */
export function litFields(p: ShowProps): readonly string[] {
  if (p.step === 'rest') return [];
  const { nodes, scoredFields, winner } = pictureAt(p);
  const blocking = nodes.flatMap((n) => n.refusal?.finding.fields ?? []);
  const refuses = isFiltering(p.step) || (p.step === 'second' && blocking.length > 0);
  const fields = refuses || !winner?.score ? blocking : scoredFields;
  return [...new Set(fields)];
}
