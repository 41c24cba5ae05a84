import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { Daemon } from './Daemon.ts';
import { programPath } from './programs.ts';

export const ADMIN_TOKEN = 'admin-token';

const TOKENS = [
  `${ADMIN_TOKEN},admin,uid-admin,"system:masters"`,
  'alice-token,alice,uid-alice,"dev-team"',
  'bob-token,bob,uid-bob,"ops-team,auditors"',
  'carol-token,carol,uid-carol',
];

export interface ControlPlaneOptions {
  /** Of the API server; etcd takes the next two. */
  readonly port?: number;
  /** Flags of the API server, without dashes, that are added or replace the usual ones. */
  readonly flags?: Readonly<Record<string, string>>;
  /** Further lines of the token file. */
  readonly tokens?: readonly string[];
}

/** A fresh etcd and kube-apiserver with RBAC and static tokens, without controllers. */
export interface ControlPlane {
  /** Its certificate is self-signed. */
  readonly url: string;
  /** Holds the logs, `sa.key` and `certs/apiserver.crt`. */
  readonly folder: string;
  stop(): Promise<void>;
}

function isReady(url: string): Promise<boolean> {
  const options = {
    rejectUnauthorized: false,
    headers: { authorization: `Bearer ${ADMIN_TOKEN}` },
  };
  return new Promise((resolve, reject) => {
    get(`${url}/readyz`, options, (r) => resolve(r.resume().statusCode === 200)).on(
      'error',
      reject,
    );
  });
}

function start(
  program: 'etcd' | 'kube-apiserver',
  folder: string,
  flags: Readonly<Record<string, string>>,
): Daemon {
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  return new Daemon(programPath(program), args, join(folder, `${program}.log`));
}

/** Starts a control plane in a new folder below `work`, and waits until it is ready. */
export async function startControlPlane(
  work: string,
  { port = 16443, flags, tokens = [] }: ControlPlaneOptions = {},
): Promise<ControlPlane> {
  const folder = mkdtempSync(join(work, 'control-plane-'));
  const [key, tokenFile] = [join(folder, 'sa.key'), join(folder, 'tokens.csv')];
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  writeFileSync(key, privateKey.export({ type: 'pkcs1', format: 'pem' }));
  writeFileSync(tokenFile, [...TOKENS, ...tokens, ''].join('\n'));
  const [client, peer] = [`http://127.0.0.1:${port + 1}`, `http://127.0.0.1:${port + 2}`];
  const etcd = start('etcd', folder, {
    'data-dir': join(folder, 'etcd'),
    'listen-client-urls': client,
    'advertise-client-urls': client,
    'listen-peer-urls': peer,
    'initial-advertise-peer-urls': peer,
    'initial-cluster': `default=${peer}`,
    'unsafe-no-fsync': 'true',
    'log-level': 'error',
  });
  const server = start('kube-apiserver', folder, {
    'etcd-servers': client,
    'secure-port': String(port),
    'bind-address': '127.0.0.1',
    // Only written into the Service `kubernetes`, which refuses a loopback address.
    'advertise-address': '192.0.2.10',
    'cert-dir': join(folder, 'certs'),
    'token-auth-file': tokenFile,
    'authorization-mode': 'RBAC',
    'service-account-key-file': key,
    'service-account-signing-key-file': key,
    'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
    'service-cluster-ip-range': '10.96.0.0/16',
    'allow-privileged': 'true',
    ...flags,
  });
  const url = `https://127.0.0.1:${port}`;
  await server.until(() => isReady(url));
  return { url, folder, stop: () => server.stop().then(() => etcd.stop()) };
}
