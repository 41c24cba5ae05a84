import { recordedClock } from './tracesCompare.ts';
import type { RecordedStep, TraceRecording } from './tracesFormat.ts';

const READER =
  /^kubectl (get|describe|logs|events|top|wait|explain|version|api-resources|diff|auth|port-forward|cp|attach|config|cluster-info|rollout (status|history))\b/;

/** The longest time that kubectl took to start on the recording machine, s. */
const START_S = 5;

/**
 * Returns the steps that change the cluster. A command has the time of its first recorded change,
 * because the real kubectl took up to seconds to start.
 */
export function playedSteps({ steps, timeline }: TraceRecording): readonly RecordedStep[] {
  return steps.flatMap((step, i) => {
    const { command } = step;
    if (command === undefined) return step;
    if (READER.test(command)) return [];
    const until = Math.min(steps[i + 1]?.t ?? Infinity, step.t + START_S);
    const first = timeline.find((c) => {
      const isOwn = (c.kind !== 'Node' && c.kind !== 'Namespace') || command.includes(c.name);
      return c.actor === 'kubectl' && isOwn && c.t > step.t && c.t <= until;
    });
    return { ...step, t: first?.t ?? step.t };
  });
}

/** Returns the second of the minute at which a recording began, if a CronJob shows it. */
export function startSecond({ timeline }: TraceRecording): number | undefined {
  const scheduled = timeline
    .map((c) => c.diff?.['status.lastScheduleTime']?.[1])
    .find((time) => typeof time === 'string');
  const at = recordedClock(scheduled ?? '');
  return at === undefined ? undefined : (60 - (at % 60)) % 60;
}

/** Returns the program that a step names: `kcm` for `kcm1`. */
export function programOf(process: string | undefined): string | undefined {
  return process?.replace(/\d+$/, '');
}

function holderChanges({ timeline }: TraceRecording, program: string) {
  const lease = program === 'kcm' ? 'kube-controller-manager' : 'kube-scheduler';
  return timeline.flatMap((c) => {
    const change = c.name === lease && c.diff?.['spec.holderIdentity'];
    return change ? { t: c.t, holder: change[1] } : [];
  });
}

/** Returns whether a second instance of a program took its Lease although no step had started it. */
export function hasStandby(r: TraceRecording, program: string): boolean {
  const startedAt = r.steps.find((s) => programOf(s.start) === program)?.t ?? Infinity;
  return holderChanges(r, program).some((c) => c.holder && c.t < startedAt);
}

/** Returns whether a step stopped a process by SIGTERM: the step names it, or a Lease was released. */
export function isTermination(r: TraceRecording, step: RecordedStep): boolean {
  const changes = holderChanges(r, programOf(step.stop)!);
  const isReleased = changes.some((c) => !c.holder && c.t >= step.t && c.t < step.t + START_S);
  return isReleased || /term/i.test(JSON.stringify(step));
}

/** Returns the content type of an `api` step. */
export function contentTypeOf([method, , body, given]: NonNullable<RecordedStep['api']>): string {
  if (given?.includes('/')) return given;
  if (method !== 'PATCH') return 'application/json';
  const type = given ?? (Array.isArray(body) ? 'json' : 'merge');
  return `application/${type === 'strategic' ? 'strategic-merge' : type}-patch+json`;
}
