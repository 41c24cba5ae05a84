import { keyPairError } from '../../../../engine/api/certificates/keyPair.ts';
import type { Placeholder } from '../../../../engine/api/certificates/placeholders.ts';
import { fromPem, toPem } from '../../../../engine/api/certificates/placeholders.ts';
import { KUBERNETES_FOLDER } from '../../../../engine/api/nodePaths.ts';
import type { KeyPair } from '../../../../engine/bootstrap/files/certificateFiles.ts';
import {
  CERTIFICATES,
  isKubeconfig,
  pairFiles,
  pairPath,
} from '../../../../engine/bootstrap/files/certificateFiles.ts';
import { fileOf, PRIVATE } from '../../../../engine/bootstrap/files/FileSet.ts';
import { NotModelled } from '../../../../engine/shell/ToolError.ts';
import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import { base64Encode } from '../../../../engine/go/base64.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { listAt, mapAt, textAt } from '../../../kubectl/print/read.ts';
import { validityOf, yamlMap } from './configuration.ts';
import { fail } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { certificatePath, readCertificate } from './readCertificate.ts';

/** kubeadm dates a certificate back by this time. */
const BACKDATE_US = 5 * MINUTE;

/** Returns the name of the authority of one of kubeadm's certificates. */
export function authorityOf(name: string): string {
  return CERTIFICATES.find(([own]) => own === name)![1];
}

/** Returns whether an authority is on the disk without its key. */
export function isExternal({ disk }: KubeadmRun, authority: string): boolean {
  return disk.has(`${pairPath(authority)}.crt`) && !disk.has(`${pairPath(authority)}.key`);
}

/** Reads an authority that can sign. */
export function loadAuthority({ disk }: KubeadmRun, name: string): Placeholder {
  const path = pairPath(name);
  const [crt, key] = ['crt', 'key'].map((end) => {
    const what = end === 'crt' ? 'certificate' : 'private key';
    const missing = `couldn't load the ${what} file ${path}.${end}: open ${path}.${end}: no such file or directory`;
    return (
      disk.text(`${path}.${end}`) ??
      fail(`failure loading ${name} certificate authority: ${missing}`)
    );
  });
  const authority = fromPem('CERTIFICATE', crt!);
  if (!authority) throw new NotModelled(`signing with ${path}.crt, which is no placeholder`);
  if (keyPairError(crt!, key!))
    fail("unable to sign certificate: x509: provided PrivateKey doesn't match parent's PublicKey");
  return authority;
}

/** Returns a new key, and its certificate from an authority on the disk. */
export function issue(
  run: KubeadmRun,
  authority: string,
  { subject = '', names }: Partial<Placeholder>,
  validUs: number,
): KeyPair {
  const { subject: issuer = '', key: issuerKey } = loadAuthority(run, authority);
  const key = run.randomText(16, '0123456789abcdef');
  const now = run.now - (run.now % SECOND);
  const dates = { from: now - BACKDATE_US, until: now + validUs };
  const content = { key, subject, issuer, issuerKey, ...dates, ...(names && { names }) };
  return { crt: toPem('CERTIFICATE', content), key: toPem('PRIVATE KEY', { key }) };
}

/** Returns the fields of a kubeconfig's user that embed a pair. */
export function embedded({ crt, key }: KeyPair): Json {
  return { 'client-certificate-data': base64Encode(crt), 'client-key-data': base64Encode(key) };
}

/** Returns a kubeconfig whose current context has another pair and authority. */
function withPair(text: string, pair: KeyPair, authority: string): string {
  const config = yamlMap(text);
  const current = listAt(config, 'contexts').find((c) => c['name'] === config['current-context']);
  const changed = (kind: string, fields: Json) =>
    listAt(config, `${kind}s`).map((entry) =>
      entry['name'] === textAt(current, `context.${kind}`)
        ? { ...entry, [kind]: { ...mapAt(entry, kind), ...fields } }
        : entry,
    );
  const clusters = changed('cluster', { 'certificate-authority-data': base64Encode(authority) });
  return goYaml({ ...config, clusters, users: changed('user', embedded(pair)) });
}

/**
 * Replaces a certificate and its key by new ones with the same subject and names.
 * Models: cmd/kubeadm/app/phases/certs/renewal
 */
export async function renew(run: KubeadmRun, name: string, cluster: Json) {
  const authority = authorityOf(name);
  if (!run.disk.has(certificatePath(name))) return 'missing';
  if (isExternal(run, authority)) return 'external';
  const pair = issue(run, authority, readCertificate(run, name)!, validityOf(cluster));
  if (isKubeconfig(name)) {
    const path = `${KUBERNETES_FOLDER}/${name}`;
    const text = withPair(run.disk.text(path)!, pair, run.disk.text(`${pairPath('ca')}.crt`)!);
    await run.write({ [path]: fileOf(text, run.now, PRIVATE) });
  } else await run.write(pairFiles(pairPath(name), pair, run.now));
  return 'renewed';
}
