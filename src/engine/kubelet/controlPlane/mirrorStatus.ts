import type { ContainerStatus } from '../../api/core/pod/containerFields.ts';
import type { Pod, PodStatus } from '../../api/core/pod/fields.ts';
import { imageId } from '../../runtime/images/imageName.ts';
import type { StaticAttempt, StaticPodRun } from '../../runtime/static/StaticPodRun.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';

/** The kubelet's view of the newest container of a Pod. */
export interface Supervision {
  readonly started: boolean;
  readonly ready: boolean;
  /** Failures in a row: of the startup or liveness probe, and of the readiness probe. */
  readonly failures: number;
  readonly unready: number;
  /** Why there is no new container yet. */
  readonly waiting?: { readonly reason: string; readonly message?: string };
}

const CONDITIONS = [
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
] as const;

const CREATING = { reason: 'ContainerCreating' };

const idOf = (c: StaticAttempt | undefined): string | undefined => c && `containerd://${c.id}`;

function isReady({ containers: [c] }: StaticPodRun, { ready }: Supervision): boolean {
  return ready && c !== undefined && !c.end;
}

/** Whether a mirror's status is up to date. The node controller also writes Ready. */
export function reflects(status: PodStatus | undefined, run: StaticPodRun, s: Supervision) {
  const shown = status?.containerStatuses?.[0];
  const [c] = run.containers;
  const ready = isReady(run, s);
  return (
    shown?.ready === ready &&
    (c ? shown.containerID?.endsWith(c.id) === true : !shown.containerID) &&
    shown.started === (s.started && !c?.end) &&
    !shown.state?.running === (!c || c.end !== undefined) &&
    shown.state?.waiting?.reason === (s.waiting ?? (c ? undefined : CREATING))?.reason &&
    (status!.conditions?.find((x) => x.type === 'Ready')?.status === 'True') === ready
  );
}

function endedState(c: StaticAttempt | undefined) {
  if (!c?.end) return {};
  const { at, exitCode, reason, message } = c.end;
  const times = { startedAt: rfc3339(c.startedAt), finishedAt: rfc3339(at) };
  return { terminated: { exitCode, reason, message, ...times, containerID: idOf(c) } };
}

function containerStatus(pod: Pod, run: StaticPodRun, s: Supervision): ContainerStatus {
  const { name, image = '' } = pod.spec!.containers![0]!;
  const [c, before] = run.containers;
  const waiting = s.waiting ?? (c ? undefined : CREATING);
  const own = c && !c.end ? { running: { startedAt: rfc3339(c.startedAt) } } : endedState(c);
  return {
    name,
    image,
    imageID: c ? imageId(image) : '',
    containerID: idOf(c),
    ready: isReady(run, s),
    started: s.started && !c?.end,
    restartCount: c?.attempt ?? 0,
    state: waiting ? { waiting } : own,
    lastState: endedState(waiting ? c : before),
  } as ContainerStatus;
}

/** Returns the status of a mirror Pod of the control plane. */
export function mirrorStatus(
  mirror: Pod,
  run: StaticPodRun,
  s: Supervision,
  { ip, now }: { readonly ip: string; readonly now: number },
): PodStatus {
  const old = mirror.status;
  const container = containerStatus(mirror, run, s);
  const unready = {
    reason: 'ContainersNotReady',
    message: `containers with unready status: [${container.name}]`,
  };
  const conditions = CONDITIONS.map((type) => {
    const isFalse = !container.ready && (type === 'Ready' || type === 'ContainersReady');
    const status = isFalse ? 'False' : 'True';
    const was = old?.conditions?.find((c) => c.type === type);
    const changed = rfc3339(was ? now : run.createdAt);
    const lastTransitionTime = was?.status === status ? was.lastTransitionTime : changed;
    return { type, status, lastTransitionTime, observedGeneration: 1, ...(isFalse && unready) };
  });
  return {
    ...old,
    phase: run.containers.length > 0 ? 'Running' : 'Pending',
    observedGeneration: 1,
    conditions,
    hostIP: ip,
    hostIPs: [{ ip }],
    podIP: ip,
    podIPs: [{ ip }],
    startTime: old?.startTime ?? rfc3339(run.createdAt),
    containerStatuses: [JSON.parse(JSON.stringify(container)) as ContainerStatus],
  } as PodStatus;
}
