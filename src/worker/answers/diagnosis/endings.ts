import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { isAssumption } from '../../../engine/api/core/pod/standIn.ts';
import { secondsToFail } from '../../../engine/api/core/pod/startNote.ts';
import { isSidecar, shouldRestart } from '../../../engine/kubelet/podSpec.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Evidence } from './Evidence.ts';
import { timeOf } from './times.ts';
import type { PodContainer, WorkloadSubject } from './WorkloadSubject.ts';
import type { FailureReason } from '../../../engine/sim/FailureReason.ts';
import { lockedOut } from './storage/lockedOut.ts';
import { endedRun } from './reasons/explainEnding.ts';

/** Why a container ends. `not modelled` is a limit of the simulation, not a fault of the Pod. */
type Cause = 'memory' | 'liveness' | 'startup' | 'start' | 'exit' | 'not modelled';

/** A container that has ended and has not recovered since. */
export interface Ending extends PodContainer {
  readonly cause: Cause;
  readonly exitCode: number;
  /** How often it has ended. */
  readonly times: number;
  readonly isInit: boolean;
}

const CAUSES: Readonly<Record<string, Cause>> = { OOMKilled: 'memory', StartError: 'start' };

/** A container has recovered when it has run this much longer than the last time. */
const RECOVERED = { factor: 1.25, seconds: 15 };

/** A run of this length resets the kubelet's back-off, so its end begins no loop. */
const LONG_RUN_S = 600;

/** Restarts that take about as long as Events are kept. */
const LONG_LOOP = 12;
/** Exit codes after SIGTERM or SIGKILL, and the usual time between the two with a probe's period. */
const STOPPED = new Set([0, 137, 143]);
const GRACE_S = 45;

/** Returns whether a Pod has exited because it needs a program that is not simulated. */
export function lacksModel(evidence: Evidence, pod: Pod): boolean {
  return evidence
    .events(pod, 'NotModelled')
    .some((e) => e.involvedObject?.fieldPath && !isAssumption(e.message ?? ''));
}

/** Returns the messages of a container's failed probes of one type, the most recent first. */
export function probeEvents(evidence: Evidence, { pod, name }: PodContainer, type: string) {
  return evidence
    .events(pod, 'Unhealthy')
    .filter((e) => e.involvedObject?.fieldPath?.endsWith(`{${name}}`))
    .filter((e) => e.message?.toLowerCase().includes(`${type} probe `));
}

/**
 * Without a recorded reason, only Events show that the kubelet has stopped a container because of
 * a probe. In a long loop they are dropped and expire, and the exit code of a signal must do.
 */
function killingProbe(evidence: Evidence, c: PodContainer, seconds: number, exitCode: number) {
  return (['startup', 'liveness'] as const).find((type) => {
    const probe = c.container[`${type}Probe`];
    if (!probe || seconds + 1 < secondsToFail(probe)) return false;
    const text = `${c.name} failed ${type} probe`;
    if (evidence.events(c.pod, 'Killing').some((e) => e.message?.includes(text))) return true;
    const isLongLoop = (c.status.restartCount ?? 0) >= LONG_LOOP;
    const isStarting =
      c.container.startupProbe && seconds <= secondsToFail(c.container.startupProbe) + GRACE_S;
    return isLongLoop && STOPPED.has(exitCode) && (type === 'liveness' || isStarting);
  });
}

function recordedCause(failure: FailureReason, { container }: PodContainer): Cause {
  if (failure.is === 'notModelled') return 'not modelled';
  // The template may have lost the probe that an older Pod still has.
  return failure.is === 'probeFailed' && container[`${failure.probe}Probe`]
    ? failure.probe
    : 'exit';
}

function endingOf(evidence: Evidence, c: PodContainer): Ending | undefined {
  const { state = {}, lastState, restartCount = 0 } = c.status;
  const end = state.terminated ?? lastState?.terminated;
  if (!end || end.reason?.endsWith('Unknown')) return undefined;
  if (evidence.failuresOn(c.pod)?.isReplaced(c.pod, c.name, end.containerID ?? ''))
    return undefined;
  const { exitCode = 0, reason } = end;
  const isInit = c.field.includes('initContainers') && !isSidecar(c.container);
  const isRestarted = shouldRestart(c.container, c.pod.spec ?? {}, exitCode);
  if (exitCode === 0 && (isInit || (state.terminated && !isRestarted))) return undefined;
  const times = restartCount + Number(Boolean(state.terminated ?? state.waiting?.reason));
  const seconds =
    reason === 'StartError' ? 0 : (timeOf(end.finishedAt) - timeOf(end.startedAt)) / SECOND;
  const enough = Math.min(seconds, LONG_RUN_S) * RECOVERED.factor + RECOVERED.seconds;
  if (state.running && evidence.hasPassed(timeOf(state.running.startedAt), enough))
    return undefined;
  const failure = endedRun(evidence, c)?.failure;
  if (failure?.is === 'dataLocked') return undefined;
  const known = CAUSES[reason ?? ''] ?? (failure && recordedCause(failure, c));
  const cause = known ?? killingProbe(evidence, c, seconds, exitCode) ?? 'exit';
  const isKilledByHand = exitCode === 137 && times <= 3 && failure?.is !== 'hookFailed';
  if (cause === 'exit' && (seconds >= LONG_RUN_S || isKilledByHand)) return undefined;
  const isLimit = cause === 'exit' && exitCode !== 0 && lacksModel(evidence, c.pod);
  return { ...c, cause: isLimit ? 'not modelled' : cause, exitCode, times, isInit };
}

/** Returns the containers of a workload that end, the most often first. */
export function endings(w: WorkloadSubject): readonly Ending[] {
  const locked = new Set(lockedOut(w).map((c) => c.status));
  return w.troubled
    .filter((c) => !locked.has(c.status))
    .flatMap((c) => endingOf(w.evidence, c) ?? [])
    .sort((a, b) => b.times - a.times);
}

/** Returns those that end for one cause. A Job is allowed to try again. */
export function endingsBy(w: WorkloadSubject, cause: Cause): readonly Ending[] {
  return w.isJob && cause !== 'start' ? [] : endings(w).filter((e) => e.cause === cause);
}
