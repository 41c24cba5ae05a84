import type { NewContainer } from '../Cri.ts';
import { keyOfRoot } from '../files/Disk.ts';
import type { MachineFiles } from '../files/MachineFiles.ts';
import { mountAt } from '../programs/mountAt.ts';

/**
 * Gives a container the volumes of its image. Only a mount at the very same path replaces one.
 * Models: containerd criService.volumeMounts
 */
export function withDeclaredVolumes(
  spec: NewContainer,
  volumes: readonly string[],
  machine: MachineFiles,
): NewContainer {
  if (spec.isBuildStep) return spec;
  const declaredVolumes = volumes.filter((path) => {
    const outer = mountAt({ spec }, path);
    if (!outer) return true;
    // A read-only volume cannot take the mount point.
    if (outer.path === path || outer.readOnly) return false;
    return !machine.nodeAt(keyOfRoot(outer) + path.slice(outer.path.length))?.staysVisible;
  });
  return { ...spec, declaredVolumes };
}
