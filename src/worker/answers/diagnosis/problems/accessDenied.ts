import type { DeniedAccess } from '../../../../engine/api/Request.ts';
import { accessRuling } from '../access/accessRuling.ts';
import { accessSentence, accessText } from '../access/accessSentence.ts';
import { breaksCalls } from '../calls.ts';
import { endings } from '../endings.ts';
import { endedRun } from '../reasons/explainEnding.ts';
import { refusedCalls } from '../refusedCalls.ts';
import type { Rule } from '../Rule.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** Returns the refused requests of scripts, and those that have ended a program of an image. */
function deniedRequests(w: WorkloadSubject): readonly DeniedAccess[] {
  const ended = endings(w).map((ending) => endedRun(w.evidence, ending)?.failure);
  return [
    ...refusedCalls(w).flatMap(({ failure }) => (failure.is === 'forbidden' ? failure : [])),
    ...ended.flatMap((failure) => (failure?.is === 'apiRequestFailed' && failure.denied) || []),
  ];
}

/** The API server keeps refusing a request that a workload makes with its ServiceAccount. */
export const accessDenied: Rule<'workload'> = {
  id: 'access-denied',
  of: 'workload',
  find: (w) =>
    deniedRequests(w)
      // The sentence must not change with the request that was refused last.
      .toSorted((a, b) => (accessText(a.access) < accessText(b.access) ? -1 : 1))
      .flatMap((denied) => {
        const ruling = accessRuling(w, denied);
        if (!ruling) return [];
        const { object, field } = ruling.cause!;
        return {
          object,
          field,
          identity: `${w.key} ${object} ${field.join('.')}`,
          says: accessSentence(ruling),
          pods: w.callers,
          ...breaksCalls(w),
        };
      }),
};
