import { isWithin } from '../../shell/paths.ts';
import type { ContainerMount } from '../files/ContainerMount.ts';
import { coveringVolume } from '../files/mountsOf.ts';
import type { ProgramHost } from './Program.ts';

/** Returns the volume of the Pod that stores a path. */
export function mountAt(
  { spec }: Pick<ProgramHost, 'spec'>,
  path: string,
): ContainerMount | undefined {
  const innermost = spec.mounts
    ?.filter((mount) => isWithin(path, mount.path))
    .toSorted((a, b) => b.path.length - a.path.length)[0];
  return innermost && !coveringVolume(spec, innermost, path) ? innermost : undefined;
}
