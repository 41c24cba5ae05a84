import { linesOfFields } from '../../inspector/why/findPod.ts';
import { podName } from './podName.ts';
import type { ShowProps } from './Show.ts';
import { isFiltering, pictureAt } from './Show.ts';

/** Returns the lines of a manifest that rule nodes out while the scene filters, and afterwards those that are scored. */
export function litLines(text: string, p: ShowProps): readonly number[] {
  if (p.step === 'rest') return [];
  const { nodes, pod, scoredFields, winner } = pictureAt(p);
  const blocking = nodes.flatMap((n) => n.refusal?.finding.fields ?? []);
  const fields = isFiltering(p.step) || !winner?.score ? blocking : scoredFields;
  return linesOfFields(text, podName(pod), [...new Set(fields)]);
}
