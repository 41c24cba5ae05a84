import type { Subjects } from './Rule.ts';
import type { WorkloadObject } from './WorkloadSubject.ts';
import { WorkloadSubject } from './WorkloadSubject.ts';

/** Returns the workload that an autoscaler scales, if it has Pods. */
export function scaleTarget(hpa: Subjects['autoscaler']): WorkloadSubject | undefined {
  const { kind = '', name } = hpa.object.spec?.scaleTargetRef ?? {};
  const object = hpa.evidence.get<WorkloadObject>(hpa.keyOf(kind, name));
  const target = object && new WorkloadSubject(hpa.evidence, object);
  return target?.pods.length ? target : undefined;
}
