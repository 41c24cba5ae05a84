// When `--wait` takes an object for ready. Models: sigs.k8s.io/cli-utils pkg/kstatus

import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';

/** Why an object is not ready; undefined when it is. */
type Reason = string | false | undefined;

const NOT_FOUND = 'status: NotFound, message: Resource not found';
const FAILED = 'status: Failed, message: ';

/** How long after its creation a Pod may be unschedulable. */
export const SCHEDULE_WINDOW_US = 15 * SECOND;

const count = (o: KubeObject, field: string): number => Number(textAt(o, `status.${field}`));
const condition = (o: KubeObject, type: string) =>
  listAt(o, 'status.conditions').find((c) => c['type'] === type);
const holds = (o: KubeObject, type: string): boolean => condition(o, type)?.['status'] === 'True';
const short = (label: string, has: number, wanted: number): Reason =>
  has < wanted && `${label}: ${has}/${wanted}`;
const surplus = (o: KubeObject, wanted: number): Reason =>
  count(o, 'replicas') > wanted && `Pending termination: ${count(o, 'replicas') - wanted}`;

function deployment(o: KubeObject, wanted: number): Reason {
  if (textAt(o, 'spec.paused') === 'true') return undefined;
  const progress = condition(o, 'Progressing')?.['reason'];
  if (progress === 'ProgressDeadlineExceeded') return `${FAILED}Progress deadline exceeded`;
  return (
    short('Replicas', count(o, 'replicas'), wanted) ||
    short('Updated', count(o, 'updatedReplicas'), wanted) ||
    surplus(o, wanted) ||
    short('Available', count(o, 'availableReplicas'), count(o, 'updatedReplicas')) ||
    short('Ready', count(o, 'readyReplicas'), wanted) ||
    (progress !== undefined &&
      progress !== 'NewReplicaSetAvailable' &&
      'ReplicaSet not Available') ||
    (!holds(o, 'Available') && 'Deployment not Available')
  );
}

function statefulSet(o: KubeObject, wanted: number): Reason {
  if (textAt(o, 'spec.updateStrategy.type') === 'OnDelete') return undefined;
  const partition = textAt(o, 'spec.updateStrategy.rollingUpdate.partition');
  const isUpdated = textAt(o, 'status.currentRevision') === textAt(o, 'status.updateRevision');
  return (
    short('Replicas', count(o, 'replicas'), wanted) ||
    short('Ready', count(o, 'readyReplicas'), wanted) ||
    surplus(o, wanted) ||
    (partition === ''
      ? short('current', count(o, 'currentReplicas'), wanted) ||
        (!isUpdated && 'Waiting for updated revision to match current')
      : short('updated', count(o, 'updatedReplicas'), wanted - Number(partition)))
  );
}

function daemonSet(o: KubeObject): Reason {
  if (textAt(o, 'status.observedGeneration') === '') return 'Missing .status.observedGeneration';
  const fields = {
    Current: 'currentNumberScheduled',
    Updated: 'updatedNumberScheduled',
    Available: 'numberAvailable',
    Ready: 'numberReady',
  };
  return Object.entries(fields)
    .map(([label, field]) => short(label, count(o, field), count(o, 'desiredNumberScheduled')))
    .find(Boolean);
}

function pod(o: KubeObject, now: number): Reason {
  const phase = textAt(o, 'status.phase');
  if (phase === 'Succeeded' || phase === 'Failed' || holds(o, 'Ready')) return undefined;
  if (condition(o, 'PodScheduled')?.['reason'] === 'Unschedulable') {
    const age = now - (parseRfc3339(textAt(o, 'metadata.creationTimestamp')) ?? now);
    return age < SCHEDULE_WINDOW_US
      ? 'Pod has not been scheduled'
      : `${FAILED}Pod could not be scheduled`;
  }
  if (phase !== 'Running') return 'Pod is in the Pending phase';
  const crashing = listAt(o, 'status.containerStatuses').filter(
    (s) => textAt(s, 'state.waiting.reason') === 'CrashLoopBackOff',
  );
  if (crashing.length === 0) return 'Pod is running but is not Ready';
  return `${FAILED}Containers in CrashLoop state: ${crashing.map((s) => textAt(s, 'name')).join(',')}`;
}

function job(o: KubeObject, waitsForJobs: boolean): Reason {
  if (holds(o, 'Complete')) return undefined;
  const [active, succeeded, failed] = ['active', 'succeeded', 'failed'].map((field) =>
    count(o, field),
  );
  if (holds(o, 'Failed'))
    return `${FAILED}Job Failed. failed: ${failed}/${textAt(o, 'spec.completions') || 1}`;
  if (textAt(o, 'status.startTime') === '') return 'Job not started';
  return (
    waitsForJobs && `Job in progress. success:${succeeded}, active: ${active}, failed: ${failed}`
  );
}

function reasonOf(o: KubeObject, waitsForJobs: boolean, now: number): Reason {
  const [generation, observed] = [
    textAt(o, 'metadata.generation'),
    textAt(o, 'status.observedGeneration'),
  ];
  if (generation && observed && generation !== observed)
    return `${o.kind} generation is ${generation}, but latest observed generation is ${observed}`;
  const wanted = Number(textAt(o, 'spec.replicas') || 1);
  switch (o.kind ?? '') {
    case 'Deployment':
      return deployment(o, wanted);
    case 'StatefulSet':
      return statefulSet(o, wanted);
    case 'ReplicaSet':
      return short('Available', count(o, 'availableReplicas'), wanted) || surplus(o, wanted);
    case 'DaemonSet':
      return daemonSet(o);
    case 'Pod':
      return pod(o, now);
    case 'Job':
      return job(o, waitsForJobs);
    case 'CustomResourceDefinition':
      if (condition(o, 'NamesAccepted')?.['status'] === 'False')
        return FAILED + textAt(condition(o, 'NamesAccepted'), 'message');
      return !holds(o, 'Established') && 'Install in progress';
    case 'PersistentVolumeClaim':
      return (
        textAt(o, 'status.phase') !== 'Bound' &&
        `PVC is not Bound. phase: ${textAt(o, 'status.phase')}`
      );
    default:
      return (
        condition(o, 'Ready') &&
        !holds(o, 'Ready') &&
        (textAt(condition(o, 'Ready'), 'message') || ' ')
      );
  }
}

/** Returns Helm's words for an object that is not ready, and '' for one that is. */
export function unreadiness(o: KubeObject | undefined, waitsForJobs: boolean, now: number): string {
  if (!o) return NOT_FOUND;
  const reason = reasonOf(o, waitsForJobs, now) || '';
  return reason === '' || hasFailed(reason) ? reason : `status: InProgress, message: ${reason}`;
}

/** Like `unreadiness`, for the Job or Pod of a hook, which must run to its end. */
export function hookUnreadiness(o: KubeObject | undefined): string {
  if (!o) return NOT_FOUND;
  if (holds(o, 'Complete') || textAt(o, 'status.phase') === 'Succeeded') return '';
  if (holds(o, 'Failed')) return job(o, true) || '';
  if (textAt(o, 'status.phase') === 'Failed') return `${FAILED}pod ${o.metadata?.name} failed`;
  return `status: InProgress, message: ${o.kind} in progress`;
}

/** Like `unreadiness`, for an object that was deleted. */
export function stillExists(o: KubeObject | undefined): string {
  return o ? 'status: Terminating, message: Resource scheduled for deletion' : '';
}

/** Returns whether such words say that waiting is of no use. */
export function hasFailed(words: string): boolean {
  return words.startsWith(FAILED);
}
