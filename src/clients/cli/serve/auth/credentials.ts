import { generateKeyPairSync, randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { KeyPair } from './certificates.ts';
import { createAuthority } from './certificates.ts';

/** The secrets that are made at the first start. */
export interface Credentials {
  readonly authority: KeyPair;
  /** The RSA key that signs the tokens of ServiceAccounts, as PEM. */
  readonly accountKey: string;
  readonly adminToken: string;
  /** Lets a page connect. */
  readonly pageToken: string;
}

/** Fills a temporary folder and renames it, so that two first starts end with the same secrets. */
async function create(folder: string): Promise<void> {
  const { cert, key } = await createAuthority();
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const files = {
    'ca.crt': cert,
    'ca.key': key,
    'sa.key': privateKey.export({ type: 'pkcs8', format: 'pem' }),
    'admin.token': randomBytes(32).toString('hex'),
    'page.token': randomBytes(16).toString('hex'),
  };
  const temporary = mkdtempSync(`${folder}-`);
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(temporary, name), text, { mode: 0o600 });
  try {
    renameSync(temporary, folder);
  } catch (error) {
    rmSync(temporary, { recursive: true });
    if (!existsSync(folder)) throw error;
  }
}

/** Reads the secrets in `HOME/pki`, and creates them when that folder is absent. */
export async function loadCredentials(home: string): Promise<Credentials> {
  const folder = join(home, 'pki');
  mkdirSync(home, { recursive: true, mode: 0o700 });
  if (!existsSync(folder)) await create(folder);
  const read = (name: string): string => {
    const path = join(folder, name);
    const text = existsSync(path) ? readFileSync(path, 'utf8').trim() : '';
    if (text === '')
      throw new Error(`${path} is missing or empty; delete ${folder} to get new keys`);
    return text;
  };
  return {
    authority: { cert: read('ca.crt'), key: read('ca.key') },
    accountKey: read('sa.key'),
    adminToken: read('admin.token'),
    pageToken: read('page.token'),
  };
}

/** Writes the administrator's kubeconfig, readable by its owner only. */
export function writeKubeconfig(path: string, server: string, c: Credentials): void {
  const name = 'kubarium';
  const text = stringify(
    {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [
        { name, cluster: { server, 'certificate-authority-data': btoa(`${c.authority.cert}\n`) } },
      ],
      users: [{ name, user: { token: c.adminToken } }],
      contexts: [{ name, context: { cluster: name, user: name } }],
      'current-context': name,
    },
    { lineWidth: 0 },
  );
  rmSync(path, { force: true });
  writeFileSync(path, text, { mode: 0o600, flag: 'wx' });
}
