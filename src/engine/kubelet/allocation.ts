import { equalJson } from '../../go/json/jsonValue.ts';
import type { Container } from '../api/core/pod/containerFields.ts';
import type { Pod, PodSpec } from '../api/core/pod/fields.ts';
import { podTotals } from '../api/helpers/podTotals.ts';
import { quantityValue } from '../api/quantity.ts';
import { containerNamed, containersOf, initContainersOf } from './podSpec.ts';
import type { Containerd } from '../runtime/Containerd.ts';

function resizable(pod: Pod): readonly Container[] {
  return [...initContainersOf(pod), ...containersOf(pod)];
}

/** Whether two versions of a Pod have the same requests and limits. */
export function sameResources(a: Pod, b: Pod): boolean {
  if (a.spec === b.spec) return true;
  const of = (pod: Pod) => [pod.spec?.resources, ...resizable(pod).map((c) => c.resources)];
  return equalJson(of(a), of(b));
}

/** Returns a Pod with the resources of another spec. Models: UpdatePodFromAllocation */
export function withResourcesOf(pod: Pod, allocated: PodSpec = {}): Pod {
  const sized = (c: Container): Container => {
    const resources = containerNamed({ spec: allocated }, c.name ?? '')?.resources;
    return resources ? { ...c, resources } : c;
  };
  const spec = {
    ...pod.spec,
    containers: containersOf(pod).map(sized),
    ...(pod.spec?.initContainers && { initContainers: pod.spec.initContainers.map(sized) }),
    ...(allocated.resources && { resources: allocated.resources }),
  };
  return { ...pod, spec };
}

/** Returns a Pod with the resources that its status reports, in place of upstream's checkpoint. */
export function lastAllocated(pod: Pod): Pod {
  const { containerStatuses, initContainerStatuses = [] } = pod.status ?? {};
  if (!containerStatuses) return pod;
  return withResourcesOf(pod, { containers: [...containerStatuses, ...initContainerStatuses] });
}

/** Returns the error for new memory limits below the usage. Models: validateMemoryResizeAction */
export function memoryLimitError(pod: Pod, runtime: Containerd): string | undefined {
  const running = runtime.containersOf(pod.metadata!.uid!).filter((c) => c.state === 'running');
  const usage = running.reduce((sum, c) => sum + runtime.cgroups.workingSet(c), 0);
  // Upstream prints the Pod's usage for a container too.
  const error = (what: string, limit: number): string =>
    `attempting to set ${what} memory limit (${limit}) below current usage (${usage})`;
  const errors = running.flatMap((c) => {
    const limit = quantityValue(containerNamed(pod, c.name)?.resources?.limits?.['memory']);
    const isLowered =
      limit > 0 && limit < (quantityValue(c.resources?.limits?.['memory']) || Infinity);
    return isLowered && runtime.cgroups.workingSet(c) >= limit
      ? error(`container "${c.name}"`, limit)
      : [];
  });
  if (errors.length === 0) return undefined;
  const podLimit = quantityValue(podTotals(pod.spec, 'limits')['memory']);
  const isLimited = resizable(pod).every((c) => c.resources?.limits?.['memory']);
  if (isLimited && usage >= podLimit) errors.unshift(error('pod', podLimit));
  return `cannot decrease memory limits: ${errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]}`;
}
