import type { Pod } from '../../engine/api/core/pod/fields.ts';
import { initContainersOf, isSidecar, isTerminalPhase } from '../../engine/kubelet/podSpec.ts';
import { podRequests } from '../../engine/scheduler/framework/podRequests.ts';
import type { PodClass, PodRow, PodWait } from '../../protocol/rows.ts';
import { controllerOf } from './objectRow.ts';

type ContainerStatus = NonNullable<NonNullable<Pod['status']>['containerStatuses']>[number];

/** Returns kubectl's STATUS column. Models: pkg/printers/internalversion printPod */
function statusWord(pod: Pod): string {
  const s = pod.status ?? {};
  let word = s.reason ?? s.phase ?? 'Unknown';
  const init = s.initContainerStatuses ?? [];
  const isStartedSidecar = (c: ContainerStatus): boolean =>
    initContainersOf(pod).some((spec) => spec.name === c.name && isSidecar(spec)) &&
    (c.started === true || isTerminalPhase(s.phase));
  const pending = init.findIndex(
    (c) => c.state?.terminated?.exitCode !== 0 && !isStartedSidecar(c),
  );
  if (pending >= 0) {
    const c = init[pending]!;
    const waiting = c.state?.waiting?.reason;
    if (c.state?.terminated) word = `Init:${c.state.terminated.reason ?? 'Error'}`;
    else if (waiting && waiting !== 'PodInitializing') word = `Init:${waiting}`;
    else word = `Init:${pending}/${init.length}`;
  } else {
    for (const c of [...(s.containerStatuses ?? [])].reverse()) word = containerWord(c) ?? word;
    const running = s.containerStatuses?.some((c) => c.ready && c.state?.running);
    if (word === 'Completed' && running) word = 'Running';
  }
  return pod.metadata?.deletionTimestamp === undefined ? word : 'Terminating';
}

function containerWord(c: ContainerStatus): string | undefined {
  const { waiting, terminated } = c.state ?? {};
  if (waiting?.reason) return waiting.reason;
  if (terminated) return terminated.reason ?? `ExitCode:${terminated.exitCode}`;
  return undefined;
}

function classOf(word: string, ready: boolean): PodClass {
  if (word === 'Terminating') return 'leaving';
  if (word === 'Completed' || word === 'Succeeded') return 'finished';
  if (word === 'Running') return ready ? 'good' : 'waiting';
  if (word === 'ContainerCreating' || word === 'PodInitializing' || /^Init:\d/.test(word)) {
    return 'progress';
  }
  return word === 'Pending' || word === 'SchedulingGated' ? 'waiting' : 'failed';
}

/** In a restart loop kubectl prints `Completed` for most of the time. */
function isRestarting({ spec, status }: Pod): boolean {
  const restarted = status?.containerStatuses?.some((c) => (c.restartCount ?? 0) > 0) === true;
  return restarted && status?.phase === 'Running' && spec?.restartPolicy === 'Always';
}

const NONE = {};

/** The scheduler nominates the node that it has chosen while it waits for a Pod's volumes. */
function awaitsVolume({ spec, status }: Pod): boolean {
  const claims = spec?.volumes?.some((v) => v.persistentVolumeClaim ?? v.ephemeral) === true;
  return claims && !spec?.nodeName && Boolean(status?.nominatedNodeName);
}

/** Returns the scheduler's message for an unscheduled Pod, up to the per-node reasons, or `volume`. */
function pendingNote(pod: Pod): string {
  const scheduled = pod.status?.conditions?.find((c) => c.type === 'PodScheduled');
  if (scheduled?.status !== 'False') return awaitsVolume(pod) ? 'volume' : '';
  return (scheduled.message ?? '').split(/[:.] /)[0]!;
}

function noteOf(pod: Pod, status: string): string {
  if (status === 'Pending') return pendingNote(pod);
  const dead = pod.status?.containerStatuses?.find((c) => c.state?.terminated);
  const { exitCode, reason } = dead?.state?.terminated ?? {};
  if (status === 'Error') return `exit ${exitCode ?? 1}`;
  if (status !== 'OOMKilled' || reason !== status) return '';
  const container = pod.spec?.containers?.find((c) => c.name === dead?.name);
  return container?.resources?.limits?.['memory'] ?? '';
}

/** Returns a Pod's STATUS, its class and the number of its ready containers. */
export function podState(pod: Pod): Pick<PodRow, 'status' | 'class' | 'ready'> {
  const ready = pod.status?.containerStatuses?.filter((c) => c.ready).length ?? 0;
  const status = statusWord(pod);
  if (status === 'Completed' && isRestarting(pod)) return { status, class: 'failed', ready };
  return { status, class: classOf(status, ready === (pod.spec?.containers?.length ?? 0)), ready };
}

function claimsOf({ metadata, spec }: Pod): string[] {
  return (spec?.volumes ?? []).flatMap((volume) =>
    volume.ephemeral
      ? `${metadata?.name}-${volume.name}`
      : (volume.persistentVolumeClaim?.claimName ?? []),
  );
}

/** Returns the row for a Pod. */
export function podRow(pod: Pod, wait: PodWait | null, workload: string): PodRow {
  const statuses = pod.status?.containerStatuses ?? [];
  const containers = pod.spec?.containers?.length ?? 0;
  const { status, class: podClass, ready } = podState(pod);
  const { requests } = podRequests(pod);
  const claims = claimsOf(pod);
  return {
    uid: pod.metadata?.uid ?? '',
    namespace: pod.metadata?.namespace ?? '',
    name: pod.metadata?.name ?? '',
    node: pod.spec?.nodeName ?? '',
    status,
    class: podClass,
    ready,
    containers,
    restarts: statuses.reduce((n, c) => n + (c.restartCount ?? 0), 0),
    ip: pod.status?.podIP ?? '',
    owner: controllerOf(pod),
    workload,
    milliCPU: requests.milliCPU,
    memory: requests.memory,
    labels: pod.metadata?.labels ?? NONE,
    wait,
    note: noteOf(pod, status),
    ...(isTerminalPhase(pod.status?.phase) && { hasEnded: true }),
    ...(claims.length > 0 && { claims }),
  };
}
