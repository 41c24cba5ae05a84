import { selects } from '../../../engine/api/helpers/labelSelector.ts';
import { labelTexts } from '../../read/Workload.ts';
import type { Evidence } from './Evidence.ts';
import type { WorkloadObject } from './WorkloadSubject.ts';
import { WorkloadSubject } from './WorkloadSubject.ts';

/** Returns the workloads of a Namespace whose templates a selector matches. It reads only those with its rarest label. */
export function selectedWorkloads(
  evidence: Evidence,
  namespace: string,
  selector: Parameters<typeof selects>[0],
): readonly WorkloadSubject[] {
  const [rarest = `workloads ${namespace}`] = labelTexts(selector?.matchLabels)
    .map((label) => `label ${label} ${namespace}`)
    .sort((a, b) => evidence.count(a) - evidence.count(b));
  return evidence
    .tagged<WorkloadObject>(rarest)
    .map((o) => new WorkloadSubject(evidence, o))
    .filter((w) => selects(selector, w.labels));
}
