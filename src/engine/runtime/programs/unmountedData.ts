import { baseName, isWithin } from '../../shell/paths.ts';
import { argvOf } from '../argvOf.ts';
import { OLD_POSTGRES_DATA } from '../images/databaseVersions.ts';
import type { ServerData } from './dataOf.ts';
import { dataOf } from './dataOf.ts';
import { mountAt } from './mountAt.ts';
import type { ProgramHost } from './Program.ts';

/** The data directory of a running server, of which no part is on a volume of its Pod. */
export interface UnmountedData extends ServerData {
  /** Where a volume for it belongs. */
  readonly mountPath: string;
}

/** Returns where a container's server keeps its data, if that is known and outside of all volumes. */
export function unmountedData(host: ProgramHost): UnmountedData | undefined {
  const { image, spec, servers } = host;
  const argv = argvOf(spec);
  // A script or a build may link the directory to another place.
  const isScripted =
    baseName(spec.command[0] ?? image.main) !== image.main ||
    argv.some((word) => /^(?:ba)?sh$/.test(baseName(word)));
  if (servers.length === 0 || spec.built || isScripted) return undefined;
  const data = dataOf({ argv, env: spec.env, cwd: '/' }, host);
  if (!data) return undefined;
  const { path } = data;
  if (mountAt(host, path) || spec.mounts?.some((mount) => isWithin(mount.path, path)))
    return undefined;
  // Without a version, PostgreSQL's volume is not known.
  const volume =
    path === OLD_POSTGRES_DATA ? path : image.volumes?.find((own) => isWithin(path, own));
  return { ...data, mountPath: volume ?? path };
}
