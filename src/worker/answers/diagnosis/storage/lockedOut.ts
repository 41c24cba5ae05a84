import { isProjected } from '../../../../engine/kubelet/volumes/projection.ts';
import type { ExitReasons } from '../../../../engine/sim/FailureReason.ts';
import type { PodContainer, WorkloadSubject } from '../WorkloadSubject.ts';

/** A container whose server has not got the lock on its data. It waits, or has exited. */
export interface LockedOut extends PodContainer {
  readonly lock: ExitReasons['dataLocked'];
}

/** Returns those of a workload. Their closed ports, failing probes and restarts are only consequences. */
export function lockedOut(w: WorkloadSubject): readonly LockedOut[] {
  if (w.isJob || (w.pods[0]?.spec?.volumes ?? []).every(isProjected)) return [];
  return w.containersIn(w.pods).flatMap((c) => {
    const lock = w.evidence.failuresOn(c.pod)?.lockOf(c.pod, c.name);
    return lock?.is === 'dataLocked' ? { ...c, lock } : [];
  });
}
