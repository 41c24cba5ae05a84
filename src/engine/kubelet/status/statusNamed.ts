import type { ContainerStatus } from '../../api/core/pod/containerFields.ts';
import type { PodStatus } from '../../api/core/pod/fields.ts';

/** Returns the status of the ordinary, init or ephemeral container with this name. */
export function statusNamed(s: PodStatus | undefined, name: string): ContainerStatus | undefined {
  const isNamed = (c: ContainerStatus): boolean => c.name === name;
  return (
    s?.containerStatuses?.find(isNamed) ??
    s?.initContainerStatuses?.find(isNamed) ??
    s?.ephemeralContainerStatuses?.find(isNamed)
  );
}
