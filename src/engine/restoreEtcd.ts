import type { EtcdSnapshot } from './api/etcdFiles.ts';
import {
  DATABASE_IN_USE,
  ETCD_DATABASE,
  ETCD_DIRECTORY,
  ETCD_MANIFEST,
  etcdDirectory,
  parseSnapshot,
  snapshotText,
} from './api/etcdFiles.ts';
import type { KubeObject } from './api/meta/ObjectMeta.ts';
import type { Etcd } from './etcd/Etcd.ts';
import type { EtcdActor } from './etcd/EtcdActor.ts';
import type { EtcdOp } from './etcd/EtcdApi.ts';
import { AREA } from './kubelet/runtime/files/Disk.ts';
import { fileNode } from './kubelet/runtime/files/FileTree.ts';
import type { MachineFiles } from './kubelet/runtime/files/MachineFiles.ts';

/** Holds the path of the data directory in use, once that has changed. */
const ACTIVE = `${AREA.host}/run/etcd-data-dir`;

const uidOf = (value: unknown): string | undefined =>
  (value as KubeObject | undefined)?.metadata?.uid;

/** Returns the writes that lead to a snapshot. Events that have expired stay deleted. */
function differences({ state: { kvs } }: Etcd, { entries }: EtcdSnapshot): readonly EtcdOp[] {
  const wanted = new Map(entries.map(([key, json]) => [key, JSON.parse(json) as unknown]));
  const gone = kvs
    .values()
    .filter(({ key, value }) => !wanted.has(key) || uidOf(wanted.get(key)) !== uidOf(value));
  const changed = entries.filter(([key, json]) =>
    kvs.has(key)
      ? JSON.stringify(kvs.get(key)!.value) !== json
      : !key.startsWith('/registry/events/'),
  );
  return [
    ...gone.map(({ key }) => ({ op: 'delete' as const, key })),
    ...changed.map(([key]) => ({
      op: 'put' as const,
      key,
      value: wanted.get(key),
      lease: kvs.get(key)?.lease ?? 0,
    })),
  ];
}

/**
 * Restarts a single etcd member on the data directory of its manifest, if a snapshot was restored there.
 * The directory before keeps its data. Reduced: revisions continue, and watchers get the differences.
 */
export function followDataDirectory(member: EtcdActor, files: MachineFiles): void {
  const { sim, etcd } = member;
  const manifest = files.disk.entries.get(AREA.host + ETCD_MANIFEST);
  const directory = manifest === undefined ? ETCD_DIRECTORY : etcdDirectory(manifest?.text ?? '');
  if (directory === undefined || etcd.state.peers.length > 1) return;
  const database = (path: string): string => AREA.host + path + ETCD_DATABASE;
  const snapshot = parseSnapshot(files.disk.get(database(directory))?.text ?? '');
  if (!snapshot) return;
  const entries = etcd.state.kvs
    .values()
    .map(({ key, value }) => [key, JSON.stringify(value)] as const);
  const before = files.disk.get(ACTIVE)?.text ?? ETCD_DIRECTORY;
  files.write(database(before), fileNode(snapshotText({ revision: etcd.state.revision, entries })));
  files.write(database(directory), fileNode(DATABASE_IN_USE));
  files.write(ACTIVE, fileNode(directory));
  const wasUp = member.up;
  sim.changes(member);
  if (wasUp) sim.stop(member, 'term');
  for (const op of differences(etcd, snapshot)) etcd.store.txn({ success: [op] }, 0, 0);
  if (wasUp) sim.start(member);
}
