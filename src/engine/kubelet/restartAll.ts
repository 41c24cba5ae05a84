import type { ContainerStatus } from '../api/core/pod/containerFields.ts';
import type { Pod, PodCondition, PodStatus } from '../api/core/pod/fields.ts';
import { mayRestartAll } from '../api/core/pod/mayRestartAll.ts';
import { containerNamed, containersOf, initContainersOf, matchingRule } from './podSpec.ts';
import type { RuntimeContainer, RuntimePod } from '../runtime/RuntimePod.ts';

const ACTION = 'RestartAllContainers';
const CONDITION = 'AllContainersRestarting';

/** The state of a container that the action `RestartAllContainers` removed. */
export const RESET = {
  reason: 'RestartingAllContainers',
  message: 'The container is removed because RestartAllContainers in place',
};

function isTrigger(pod: Pod, c: RuntimeContainer): boolean {
  return (
    c.state === 'exited' &&
    matchingRule(containerNamed(pod, c.name)!, c.exitCode)?.action === ACTION
  );
}

/** Whether a status reports that all containers are being removed for a restart. */
export function isRestartingAll(status: PodStatus | undefined): boolean {
  return status?.conditions?.some((c) => c.type === CONDITION && c.status === 'True') ?? false;
}

/** Returns the containers to remove; those that matched a rule come last. Models: getContainersToReset */
export function containersToReset(pod: Pod, runtime: RuntimePod): readonly RuntimeContainer[] {
  return [...containersOf(pod), ...initContainersOf(pod)]
    .flatMap(({ name }) => runtime.containers.filter((c) => c.name === name))
    .toSorted((a, b) => Number(isTrigger(pod, a)) - Number(isTrigger(pod, b)));
}

/** Returns the condition of a Pod that has such a rule. Models: GenerateAllContainersRestartingCondition */
export function restartAllCondition(
  pod: Pod,
  runtime: RuntimePod,
  phase: string,
): PodCondition | undefined {
  if (!mayRestartAll(pod.spec)) return undefined;
  const idle = { type: CONDITION, status: 'False' } as const;
  if (phase === 'Succeeded') return { ...idle, reason: 'PodCompleted' };
  if (phase === 'Failed') return { ...idle, reason: 'PodFailed' };
  if (!containersToReset(pod, runtime).some((c) => isTrigger(pod, c))) return idle;
  const message = 'container exited with restart policy rule';
  return { type: CONDITION, status: 'True', reason: 'RestartAllContainersStarted', message };
}

/** Returns the status of a removed container. */
export function resetStatus(status: ContainerStatus): ContainerStatus {
  return {
    ...status,
    state: { waiting: RESET },
    lastState: { terminated: { exitCode: 137, ...RESET } },
    ready: false,
    restartCount: (status.restartCount ?? 0) + 1,
  };
}
