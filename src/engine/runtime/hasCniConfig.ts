import { CNI_CONFIG_NAME } from '../api/cniConfig.ts';
import { CNI_FOLDER } from '../api/nodePaths.ts';
import type { HostFiles } from './files/HostFiles.ts';

/** Returns false when a user has removed the configuration that the Pod network has written. */
export function hasCniConfig(host: HostFiles): boolean {
  return (
    host.isAsInstalled(CNI_FOLDER) ||
    host
      .list(CNI_FOLDER)
      .some((name) => CNI_CONFIG_NAME.test(name) && host.text(`${CNI_FOLDER}/${name}`))
  );
}
