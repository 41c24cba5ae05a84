import { hashHex, hashString } from '../sim/hash.ts';
import { MANIFEST_FOLDER } from './ClusterCommand.ts';

/** The manifest of etcd's static Pod. */
export const ETCD_MANIFEST = `${MANIFEST_FOLDER}/etcd.yaml`;

/** The data directory that kubeadm configures. */
export const ETCD_DIRECTORY = '/var/lib/etcd';

/** The database within a data directory. */
export const ETCD_DATABASE = '/member/snap/db';

/** The text of the database that etcd runs on. */
export const DATABASE_IN_USE =
  'not modelled: the file of a running etcd; use "etcdctl snapshot save"\n';

/** Returns the database file of a running etcd. The token names its data; that of the boot is ''. */
export const databaseText = (token: string): string => DATABASE_IN_USE + token;

/** Returns the token of such a file; undefined for any other text. */
export function databaseToken(text: string): string | undefined {
  return text.startsWith(DATABASE_IN_USE) ? text.slice(DATABASE_IN_USE.length) : undefined;
}

/** The content of a snapshot: keys with their values as JSON. */
export interface EtcdSnapshot {
  readonly revision: number;
  readonly entries: readonly (readonly [key: string, json: string])[];
  /** In a restored one: the peer URLs of `--initial-cluster`, if it was given. */
  readonly peerUrls?: readonly string[];
}

/** The zero byte marks the file as binary. */
const MAGIC = '\0etcd snapshot of Kubarium';

const hashOf = (text: string): string => hashHex(hashString(text)).slice(0, 8);

/** Returns the file of a snapshot. Its format is not that of etcd. */
export function snapshotText(snapshot: EtcdSnapshot): string {
  const body = JSON.stringify(snapshot);
  return `${MAGIC}\n${hashOf(body)}\n${body}\n`;
}

/** Returns the content of a snapshot's file; undefined for a damaged one or any other text. */
export function parseSnapshot(
  text: string,
): (EtcdSnapshot & { readonly hash: string }) | undefined {
  const [magic, hash, body = ''] = text.split('\n');
  return magic === MAGIC && hash === hashOf(body)
    ? { ...(JSON.parse(body) as EtcdSnapshot), hash }
    : undefined;
}
