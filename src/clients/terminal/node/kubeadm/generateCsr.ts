import { fromPem, toPem } from '../../../../engine/api/certificates/placeholders.ts';
import { KUBERNETES_FOLDER, PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import { certificateFiles, pairPath } from '../../../../engine/bootstrap/files/certificateFiles.ts';
import { PRIVATE } from '../../../../engine/bootstrap/files/FileSet.ts';
import { kubeconfigText } from '../../../../engine/bootstrap/files/kubeconfigFiles.ts';
import type { Files } from '../../../../engine/shell/Files.ts';
import { childPath, dirName } from '../../../../engine/shell/paths.ts';
import { base64Encode } from '../../../../engine/go/base64.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { onNodeDisk } from '../NodeFiles.ts';
import type { Command } from './Command.ts';
import { readConfigFile } from './configFile.ts';
import { setupOf } from './controlPlanePhases.ts';
import { kubeconfigIdentity, KUBECONFIGS, PAIRS } from './credentialPhases.ts';
import { fail } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

function writePrivate(files: Files, path: string, text: string): void {
  files.makeDirectories(dirName(path));
  files.write(path, text);
  files.change(path, { mode: PRIVATE });
}

function newRequest(run: KubeadmRun, subject: string, names?: readonly string[]) {
  const key = run.randomText(16, '0123456789abcdef');
  const csr = toPem('CERTIFICATE REQUEST', { key, subject, ...(names && { names }) });
  return { csr, key: toPem('PRIVATE KEY', { key }) };
}

function writeKeys(run: KubeadmRun, cluster: Json, files: Files, folder: string): void {
  run.node.out(`generating keys and CSRs in ${folder}\n`);
  const usual = certificateFiles(setupOf(run, cluster));
  for (const name of PAIRS.filter((pair) => !pair.endsWith('ca'))) {
    const base = pairPath(name).slice(PKI_FOLDER.length + 1);
    const path = childPath(folder, base);
    if (files.find(`${path}.key`) || files.find(`${path}.csr`))
      fail(`file already exists: key or CSR ${path}`);
    const { subject = '', names } = fromPem('CERTIFICATE', usual[`${pairPath(name)}.crt`]!.text)!;
    const { csr, key } = newRequest(run, subject, names);
    writePrivate(files, `${path}.key`, key);
    writePrivate(files, `${path}.csr`, csr);
    run.node.out(`  ${base}\n`);
  }
}

function writeKubeconfigs(run: KubeadmRun, cluster: Json, files: Files, folder: string): void {
  run.node.out(`generating keys and CSRs in ${folder}\n`);
  for (const name of KUBECONFIGS) {
    const path = childPath(folder, `${name}.conf`);
    if (files.find(path)) fail(`file already exists: kube config: ${path}`);
    if (files.find(`${path}.csr`)) fail(`file already exists: csr: ${path}`);
    const { server, subject } = kubeconfigIdentity(run, name, cluster);
    const { csr, key } = newRequest(run, subject);
    const user = { 'client-key-data': base64Encode(key) };
    writePrivate(files, path, kubeconfigText(server, '', subject.split('/CN=')[1]!, user));
    writePrivate(files, `${path}.csr`, csr);
    run.node.out(`  ${name}.conf\n`);
  }
}

/** `kubeadm certs generate-csr`: keys and requests for an external authority. Models: cmd/kubeadm/app/cmd/certs.go */
export const GENERATE_CSR: Command = {
  modelled: 'cert-dir kubeconfig-dir config',
  async run(run, line) {
    const cluster = readConfigFile(run, line)['ClusterConfiguration'] ?? {};
    const write = (files: Files): void => {
      writeKeys(run, cluster, files, line.text('cert-dir') ?? PKI_FOLDER);
      writeKubeconfigs(run, cluster, files, line.text('kubeconfig-dir') ?? KUBERNETES_FOLDER);
    };
    if (run.node.nodeFiles) write(run.node.nodeFiles);
    else await onNodeDisk(run.node, write);
  },
};
