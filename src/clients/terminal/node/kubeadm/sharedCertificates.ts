import { PKI_FOLDER } from '../../../../engine/api/nodePaths.ts';
import { fileOf, PRIVATE } from '../../../../engine/bootstrap/files/FileSet.ts';
import { readRight } from '../../../../engine/api/kubeadm/joinManifests.ts';
import { hashString, hashHex } from '../../../../engine/sim/hash.ts';
import { base64Decode, base64Encode } from '../../../../engine/go/base64.ts';
import { labelsAt, textAt } from '../../../kubectl/print/read.ts';
import type { Api } from './Api.ts';
import { SYSTEM } from './Api.ts';
import { adminApi } from './adminApi.ts';
import type { Command } from './Command.ts';
import { readConfigFile } from './configFile.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { createToken } from './tokens.ts';

const SECRET = 'kubeadm-certs';
const WHERE = `in Secret "${SECRET}" in the "kube-system" Namespace`;

/** The files that all control-plane nodes share, below the folder of certificates. */
const SHARED = ['ca', 'sa', 'front-proxy-ca', 'etcd/ca'].flatMap((name) => [
  `${name}.${name === 'sa' ? 'pub' : 'crt'}`,
  `${name}.key`,
]);

const pathOf = (name: string): string => `${PKI_FOLDER}/${name}`;
const keyOf = (name: string): string => name.replace('/', '-');

/** Returns the first line of a file that is stored with a key. It is no cryptography. */
const sealOf = (key: string): string => `sealed ${hashHex(hashString(key.toLowerCase()))}\n`;

function newKey(run: KubeadmRun): string {
  return run.randomText(64, '0123456789abcdef');
}

/** Throws when a text is no key. `field` is its place in the configuration. */
export function checkCertificateKey(key: string, field: string): void {
  const invalid = (why: string) => fail(`${field}: Invalid value: "${key}": ${why}`);
  if (!/^(?:[\da-f]{2})*$/i.test(key)) invalid('certificate key decoding error: it is not hex');
  if (key !== '' && key.length !== 64)
    invalid(
      `invalid certificate key size ${key.length / 2}, the key must be an AES key of size 32`,
    );
}

/** Returns the path of a shared file that the machine lacks. */
export function missingSharedFile(run: KubeadmRun): string | undefined {
  return SHARED.map(pathOf).find((path) => !run.disk.has(path));
}

/** Stores the shared files in a Secret that ends with a token of two hours. Returns the key. */
export async function uploadCertificates(
  run: KubeadmRun,
  api: Api,
  given: string,
): Promise<string> {
  const key = given || newKey(run);
  run.say('upload-certs', `Storing the certificates ${WHERE}`);
  const description = 'Proxy for managing TTL for the kubeadm-certs secret';
  const wish = { ttl: '2h', usages: [], groups: [], description };
  const { secret } = await createToken(run, api, wish);
  const [name, uid] = [textAt(secret, 'metadata.name'), textAt(secret, 'metadata.uid')];
  const owner = { apiVersion: 'v1', kind: 'Secret', name, uid, controller: true };
  const sealed = (file: string) => base64Encode(sealOf(key) + (run.disk.text(pathOf(file)) ?? ''));
  const object = {
    metadata: { name: SECRET, ownerReferences: [{ ...owner, blockOwnerDeletion: true }] },
    data: Object.fromEntries(SHARED.map((file) => [keyOf(file), sealed(file)])),
  };
  const right = readRight(SECRET, `kube-system/secrets/${SECRET}`);
  await api.put([{ path: `${SYSTEM}/secrets`, object }, ...right]);
  return key;
}

/** Writes the shared files from the Secret to the machine. */
export async function downloadCertificates(run: KubeadmRun, api: Api, key: string): Promise<void> {
  run.say('download-certs', `Downloading the certificates ${WHERE}`);
  const secret = await wrapped(
    'error downloading certs: error downloading the secret',
    async () => {
      const found = await api.find(`${SYSTEM}/secrets/${SECRET}`);
      const advice =
        'Please, run `kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one';
      return (
        found ??
        fail(
          `Secret "${SECRET}" was not found in the "kube-system" Namespace. This Secret might have expired. ${advice}`,
        )
      );
    },
  );
  const files = SHARED.map((name) => {
    const sealed = base64Decode(labelsAt(secret, 'data')[keyOf(name)] ?? '');
    if (!sealed.startsWith(sealOf(key)))
      fail(
        'error downloading certs: error decoding secret data with provided key: cipher: message authentication failed',
      );
    const mode = name.endsWith('.crt') ? undefined : PRIVATE;
    return [pathOf(name), fileOf(sealed.slice(sealOf(key).length), run.now, mode)] as const;
  });
  run.say('download-certs', `Saving the certificates to the folder: "${PKI_FOLDER}"`);
  await run.write(Object.fromEntries(files));
}

/** The commands about the shared certificates. */
export const SHARING_COMMANDS: Readonly<Record<string, Command>> = {
  'certs certificate-key': { modelled: '', run: (run) => run.node.out(`${newKey(run)}\n`) },
  'init phase upload-certs': {
    modelled: 'upload-certs:b certificate-key skip-certificate-key-print:b kubeconfig config',
    others: 'dry-run:b',
    run: (run, line) =>
      run.as('token', async () => {
        const init = readConfigFile(run, line)['InitConfiguration'];
        const given = line.text('certificate-key') ?? textAt(init, 'certificateKey');
        checkCertificateKey(given, 'certificateKey');
        if (!line.isOn('upload-certs'))
          return run.say('upload-certs', 'Skipping phase. Please see --upload-certs');
        await run.phase('upload-certs', async () => {
          const key = await uploadCertificates(run, await adminApi(run, line), given);
          if (!line.isOn('skip-certificate-key-print'))
            run.say('upload-certs', `Using certificate key:\n${key}`);
        });
      }),
  },
};
