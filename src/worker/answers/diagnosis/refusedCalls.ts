import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import type { RefusedCall } from '../../read/ObservedCall.ts';
import { endings } from './endings.ts';
import { endedRun } from './reasons/explainEnding.ts';
import { timeOf } from './times.ts';
import type { PodContainer, WorkloadObject, WorkloadSubject } from './WorkloadSubject.ts';
import { conditionOf } from './WorkloadSubject.ts';

/** A container that fails this soon after a refusal has failed because of it. */
const FATAL_US = 3 * SECOND;

/** A program has given up when it is silent for twice its longest pause, and this long. */
const SILENT_S = 10;

/** Returns whether a program has stopped making a call. */
export function isGivenUp({ evidence }: WorkloadSubject, { last, pause }: RefusedCall): boolean {
  return evidence.hasPassed(last + 2 * pause, SILENT_S);
}

function hasFailedAfter({ status }: PodContainer, { first, last }: RefusedCall): boolean {
  const end = status.state?.terminated ?? status.lastState?.terminated;
  // A status has whole seconds.
  const at = timeOf(end?.finishedAt);
  return Boolean(end?.exitCode) && at + SECOND > first && at <= last + FATAL_US;
}

/** Returns the Jobs that show how the present template fares: those from the last finished one on. */
export function recentJobs(w: WorkloadSubject): readonly WorkloadObject[] {
  if (!w.isJob || w.object.spec?.suspend) return [];
  const deadline = (w.object.spec?.jobTemplate ?? w.object).spec?.activeDeadlineSeconds;
  const isCurrent = (job: WorkloadObject): boolean =>
    equalJson(templateOf(job)?.spec, w.spec) && job.spec?.activeDeadlineSeconds === deadline;
  const jobs = w.makers
    .filter((job) => !w.isEdited || isCurrent(job))
    .sort((a, b) => timeOf(b.metadata?.creationTimestamp) - timeOf(a.metadata?.creationTimestamp));
  const last = jobs.findIndex((job) => conditionOf(job, 'Complete') ?? conditionOf(job, 'Failed'));
  return last < 0 ? jobs : jobs.slice(0, last + 1);
}

/** A controller waits for the next change instead of trying again, so its silence proves nothing. */
function isOfController({ evidence }: WorkloadSubject, { failure, podUid }: RefusedCall): boolean {
  if (failure.is !== 'forbidden') return false;
  return evidence.ask(`watches ${podUid}`, ({ writes }) => writes.isWatching(podUid)) === true;
}

function persists(w: WorkloadSubject, call: RefusedCall, all: readonly RefusedCall[]): boolean {
  const job = recentJobs(w).find(({ metadata }) => metadata?.uid === call.ownerUid);
  if (w.isJob && !job) return false;
  // A script may ignore its errors, so that one run after the other completes in vain.
  if (job && conditionOf(job, 'Complete'))
    return all.some(({ ownerUid, host }) => ownerUid !== call.ownerUid && host === call.host);
  const mayHaveEnded = w.isJob || (w.kind === 'Pod' && !w.isByHand);
  const pod = (mayHaveEnded ? w.allPods : w.pods).find((p) => p.metadata?.uid === call.podUid);
  // With `OnFailure`, a Job deletes its Pod when it gives up.
  if (!pod) return job !== undefined && call.repeatedAt !== undefined;
  const own = w.containersIn([pod]).find(({ name }) => name === call.container);
  if (!own || (own.status.ready && own.status.state?.terminated)) return false;
  const isFailing =
    pod.status?.phase === 'Failed' ||
    endings(w).some((ending) => ending.pod === pod && ending.name === own.name);
  const { is = 'exited' } = (isFailing && endedRun(w.evidence, own)?.failure) || {};
  // It must not hide another known cause.
  if (is !== 'exited' && is !== 'finished') return false;
  if (isFailing && hasFailedAfter(own, call)) return true;
  if (isOfController(w, call) && own.status.state?.running)
    return w.evidence.hasPassed(call.first, SILENT_S);
  if (call.repeatedAt === undefined || pod.status?.phase === 'Succeeded') return false;
  return w.evidence.hasPassed(call.repeatedAt) && (isFailing || !isGivenUp(w, call));
}

/**
 * Returns the refused calls that a workload keeps making, or that make it fail. Each rule then
 * checks that the present objects would still refuse them.
 */
export function refusedCalls(w: WorkloadSubject): readonly RefusedCall[] {
  const all = w.evidence.refusalsOf(w.object);
  return all.filter((call) => persists(w, call, all));
}
