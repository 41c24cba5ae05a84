import { durationText } from '../../../engine/go/duration.ts';
import type { Json } from '../../kubectl/print/read.ts';
import { isTrue, listAt, numberAt, textAt } from '../../kubectl/print/read.ts';

const secondsText = (seconds: number): string => durationText(seconds * 1e6);

function hasCondition(pod: Json, type: string): boolean {
  return listAt(pod, 'status.conditions').some((c) => c['type'] === type && c['status'] === 'True');
}

/** Returns what a container that is not ready waits for. `now` is in ms since the epoch. */
function containerWait(container: Json, status: Json, now: number): string {
  const name = textAt(container, 'name');
  const began = Date.parse(textAt(status, 'state.running.startedAt'));
  if (Number.isNaN(began)) {
    const isPulled = /^(?:ContainerCreating|PodInitializing)$/.test(
      textAt(status, 'state.waiting.reason'),
    );
    return isPulled
      ? `the container ${name} waits for its image or its volumes`
      : `the container ${name} does not run`;
  }
  const type = container['startupProbe'] && !isTrue(status, 'started') ? 'startup' : 'readiness';
  const delay = numberAt(container, `${type}Probe.initialDelaySeconds`) ?? 0;
  const period = numberAt(container, `${type}Probe.periodSeconds`) ?? 10;
  if (now - began < delay * 1000)
    return `the first ${type} probe of ${name} comes ${secondsText(delay)} after its start`;
  return `the ${type} probe of ${name}, sent every ${secondsText(period)}, has not passed yet`;
}

function podWait(pod: Json, now: number): string {
  if (listAt(pod, 'spec.schedulingGates').length > 0) return 'a scheduling gate holds its Pod';
  if (textAt(pod, 'spec.nodeName') === '') return 'its Pod has no node yet';
  for (const [specs, statuses] of [
    ['spec.initContainers', 'status.initContainerStatuses'],
    ['spec.containers', 'status.containerStatuses'],
  ] as const) {
    const status = listAt(pod, statuses).find((s) => !isTrue(s, 'ready'));
    const container = listAt(pod, specs).find((c) => c['name'] === status?.['name']);
    if (!status || !container) continue;
    const mustEnd = specs === 'spec.initContainers' && container['restartPolicy'] !== 'Always';
    if (mustEnd && textAt(status, 'state.running.startedAt') !== '')
      return `the init container ${textAt(container, 'name')} has not ended`;
    return containerWait(container, status, now);
  }
  return hasCondition(pod, 'ContainersReady')
    ? 'a readiness gate of its Pod is not met'
    : 'its Pod has not started';
}

/** Returns what a workload that is not available waits for, if its objects show that. */
export function waitOf(workload: Json, owned: readonly Json[], now: number): string | undefined {
  const pods = [workload, ...owned].filter(
    (o) => o['kind'] === 'Pod' && !/^(?:Succeeded|Failed)$/.test(textAt(o, 'status.phase')),
  );
  const unready = pods.find((pod) => !hasCondition(pod, 'Ready'));
  if (unready) return podWait(unready, now);
  if (isTrue(workload, 'spec.paused')) return 'its rollout is paused';
  if (workload['kind'] === 'Job') return pods.length > 0 ? 'its Pod is still running' : undefined;
  const minimum = numberAt(workload, 'spec.minReadySeconds') ?? 0;
  return minimum > 0 && pods.length > 0
    ? `a Pod must be ready for ${secondsText(minimum)} (minReadySeconds)`
    : undefined;
}

/** Returns the longest delay that a workload's Pods ask for, in seconds. */
export function longestDelay(workload: Json, owned: readonly Json[]): number {
  const delays = [workload, ...owned]
    .flatMap((o) => [...listAt(o, 'spec.initContainers'), ...listAt(o, 'spec.containers')])
    .flatMap((c) =>
      ['startupProbe', 'readinessProbe'].map((p) => numberAt(c, `${p}.initialDelaySeconds`) ?? 0),
    );
  return (
    delays.reduce((a, b) => Math.max(a, b), 0) + (numberAt(workload, 'spec.minReadySeconds') ?? 0)
  );
}
