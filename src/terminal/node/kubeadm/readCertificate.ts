import type { Placeholder } from '../../../engine/api/certificates/placeholders.ts';
import { fromPem } from '../../../engine/api/certificates/placeholders.ts';
import type { MachineFile } from '../../../engine/api/ClusterCommand.ts';
import { loadKubeconfig } from '../../../engine/api/kubeconfig/loadKubeconfig.ts';
import { KUBERNETES_FOLDER } from '../../../engine/api/nodePaths.ts';
import { isKubeconfig, pairPath } from '../../../engine/bootstrap/files/certificateFiles.ts';

/** Reads one of kubeadm's certificates or authorities; undefined when its file is missing. */
export function readCertificate(
  files: ReadonlyMap<string, MachineFile>,
  name: string,
): Placeholder | undefined {
  const read = (path: string): string | undefined => files.get(path)?.text;
  if (!isKubeconfig(name)) return fromPem('CERTIFICATE', read(`${pairPath(name)}.crt`) ?? '');
  const config = loadKubeconfig(`${KUBERNETES_FOLDER}/${name}`, read);
  return 'error' in config ? undefined : config.certificate;
}
