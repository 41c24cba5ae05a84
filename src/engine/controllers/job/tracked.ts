import type { Job } from '../../api/batch/job/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';

/** Finalizer of a Pod until its Job's status counts it. */
export const TRACKING = 'batch.kubernetes.io/job-tracking';

/** Whether a Pod still waits to be counted. */
export function isTracked(pod: Pod): boolean {
  return pod.metadata?.finalizers?.includes(TRACKING) ?? false;
}

/** Whether a Job has the condition Complete or Failed. */
export function isFinished(job: Job): boolean {
  const ends = (t: string | undefined): boolean => t === 'Complete' || t === 'Failed';
  return job.status?.conditions?.some((c) => ends(c.type) && c.status === 'True') ?? false;
}
