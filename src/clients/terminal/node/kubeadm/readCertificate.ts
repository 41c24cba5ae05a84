import type { Certificate } from '../../../../engine/api/certificates/Certificate.ts';
import { readCertificates } from '../../../../engine/api/certificates/readPem.ts';
import { KUBERNETES_FOLDER } from '../../../../engine/api/nodePaths.ts';
import { isKubeconfig, pairPath } from '../../../../engine/bootstrap/files/certificateFiles.ts';
import { base64Decode } from '../../../../engine/go/base64.ts';
import { listAt, textAt } from '../../../kubectl/print/read.ts';
import { yamlMap } from './configuration.ts';
import { fail } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

const INVALID = 'data does not contain any valid RSA or ECDSA certificates';

/** Returns the file that holds one of kubeadm's certificates or authorities. */
export function certificatePath(name: string): string {
  return isKubeconfig(name) ? `${KUBERNETES_FOLDER}/${name}` : `${pairPath(name)}.crt`;
}

function embeddedCertificate(path: string, text: string): Certificate {
  const config = yamlMap(text);
  const context = listAt(config, 'contexts').find((c) => c['name'] === config['current-context']);
  if (!context)
    fail(`invalid kubeConfig file ${path}: missing context ${textAt(config, 'current-context')}`);
  const user = listAt(config, 'users').find((u) => u['name'] === textAt(context, 'context.user'));
  const data = textAt(user, 'user.client-certificate-data');
  if (!data) fail(`kubeConfig file ${path} does not have an embedded client certificate`);
  return (
    readCertificates(base64Decode(data))[0] ??
    fail(`kubeConfig file ${path} does not contain a valid client certificate: ${INVALID}`)
  );
}

/** Reads one of kubeadm's certificates or authorities; undefined when its file is missing. */
export function readCertificate({ disk }: KubeadmRun, name: string): Certificate | undefined {
  const path = certificatePath(name);
  const text = disk.text(path);
  if (text === undefined) return undefined;
  if (isKubeconfig(name)) return embeddedCertificate(path, text);
  const base = name.replace(/^etcd-/, 'etcd/');
  return (
    readCertificates(text)[0] ??
    fail(`failed to load existing certificate ${base}: error reading ${path}: ${INVALID}`)
  );
}
