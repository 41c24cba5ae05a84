import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';
import { recordedClock } from './tracesCompare.ts';
import type { RecordedStep, TraceRecording } from './tracesFormat.ts';

const READER =
  /^kubectl (get|describe|logs|events|top|wait|explain|version|api-resources|diff|auth|port-forward|cp|attach|config|cluster-info|rollout (status|history))\b/;

/** The longest time that kubectl took to start on the recording machine, s. */
const START_S = 5;

/**
 * Returns the steps with the times to play them at. A command that changes the cluster has the time
 * of its first recorded change, because the real kubectl took up to seconds to start.
 */
export function timedSteps({ steps, timeline }: TraceRecording): readonly RecordedStep[] {
  return steps.map((step, i) => {
    const { command } = step;
    if (command === undefined || !isWrite(step)) return step;
    const until = Math.min(steps[i + 1]?.t ?? Infinity, step.t + START_S);
    const first = timeline.find((c) => {
      const isOwn = (c.kind !== 'Node' && c.kind !== 'Namespace') || command.includes(c.name);
      return c.actor === 'kubectl' && isOwn && c.t > step.t && c.t <= until;
    });
    return { ...step, t: first?.t ?? step.t };
  });
}

/** Returns whether a step may change the cluster; a replay leaves out the others. */
export function isWrite({ command }: RecordedStep): boolean {
  return !READER.test(command ?? '');
}

/** Returns the second of the minute at which a recording began, if it says so or a CronJob shows it. */
export function startSecond({ timeline, startsAt }: TraceRecording): number | undefined {
  const scheduled = timeline
    .map((c) => c.diff?.['status.lastScheduleTime']?.[1])
    .find((time) => typeof time === 'string');
  const at = recordedClock(scheduled ?? '');
  return at === undefined ? startsAt : (60 - (at % 60)) % 60;
}

/** The programs that elect a leader, by their names in steps. Each has a Lease of its own name. */
export const ELECTED = { kcm: 'kube-controller-manager', sched: 'kube-scheduler' } as const;

export type Elected = keyof typeof ELECTED;

/** Returns the program that a step names: `kcm` for `kcm1`. */
function programOf(process: string | undefined): Elected | undefined {
  return (['kcm', 'sched'] as const).find((program) => process?.startsWith(program));
}

function holderChanges({ timeline }: TraceRecording, program: Elected) {
  return timeline.flatMap((c) => {
    const change = c.name === ELECTED[program] && c.diff?.['spec.holderIdentity'];
    return change ? { t: c.t, holder: change[1] } : [];
  });
}

/** Returns whether a second instance of a program took its Lease although no step had started it. */
export function hasStandby(r: TraceRecording, program: Elected): boolean {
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

/** What a step does, to a simulated cluster as to a real one. */
export type Action =
  | { readonly do: 'kubectl'; readonly line: string; readonly stdin: string }
  | { readonly do: 'request'; readonly request: KubeRequest }
  /** Starts the instances of two that do not run. */
  | { readonly do: 'start'; readonly program: Elected }
  /** Ends the instance that leads. */
  | { readonly do: 'stop'; readonly program: Elected; readonly signal: 'term' | 'kill' }
  | { readonly do: 'stop-node' | 'start-node' | 'reboot'; readonly node: string }
  /** `lacks` is `memory`, `disk` or `none`. */
  | { readonly do: 'pressure'; readonly node: string; readonly lacks: string };

/** Reads a step. Throws when it is none of the format. */
export function actionOf(r: TraceRecording, step: RecordedStep): Action {
  const { command, stdin = '', api, pressure } = step;
  if (command !== undefined) return { do: 'kubectl', line: command, stdin };
  if (api) {
    const [method, path, body] = api;
    const headers = { 'content-type': contentTypeOf(api) };
    const request = { method, path: path.replace('{ns}', r.namespace), headers, body };
    return { do: 'request', request: request as KubeRequest };
  }
  if (pressure) {
    const [node = '', lacks = ''] = pressure.split(' ');
    return { do: 'pressure', node, lacks };
  }
  const program = programOf(step.start ?? step.stop);
  if (program && step.start) return { do: 'start', program };
  if (program) return { do: 'stop', program, signal: isTermination(r, step) ? 'term' : 'kill' };
  const fault = (['stop-node', 'start-node', 'reboot'] as const).find((key) => step[key]);
  if (!fault) throw new Error(`not a step: ${JSON.stringify(step)}`);
  return { do: fault, node: step[fault]! };
}
