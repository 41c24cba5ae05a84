import { isWithin } from '../../shell/paths.ts';
import type { NewContainer } from '../Cri.ts';
import type { ContainerMount } from './ContainerMount.ts';
import { AREA } from './Disk.ts';

/** The path of the tmpfs that the runtime shares between the containers of a Pod. */
export const SHM = '/dev/shm';
const SHM_BYTES = 64 * 1024 * 1024;

/** Returns a container's volumes, and `/dev/shm` unless a volume replaces it. */
export function mountsOf({ podUid, mounts = [] }: NewContainer): readonly ContainerMount[] {
  if (mounts.some((m) => m.path === SHM)) return mounts;
  const source = `${AREA.pod}${podUid}/.shm`;
  const shm = {
    path: SHM,
    volume: '',
    source,
    readOnly: false,
    inMemory: true,
    sizeBytes: SHM_BYTES,
  };
  return [...mounts, shm];
}

/** Returns the volume of a container's image that covers a path inside a mount. */
export function coveringVolume(
  spec: NewContainer,
  mount: ContainerMount,
  path: string,
): string | undefined {
  return spec.declaredVolumes?.find(
    (volume) => isWithin(path, volume) && isWithin(volume, mount.path),
  );
}
