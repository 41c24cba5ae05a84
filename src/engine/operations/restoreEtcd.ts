import type { EtcdSnapshot } from '../api/etcdFiles.ts';
import {
  DATABASE_IN_USE,
  ETCD_DATABASE,
  ETCD_DIRECTORY,
  ETCD_MANIFEST,
  etcdDirectory,
  parseSnapshot,
  snapshotText,
} from '../api/etcdFiles.ts';
import type { EtcdActor } from '../etcd/EtcdActor.ts';
import { newestProcess } from '../etcd/members/newestProcess.ts';
import { replaceData } from '../etcd/replaceData.ts';
import { AREA } from '../runtime/files/Disk.ts';
import { fileNode } from '../shell/fileNodes.ts';
import type { MachineFiles } from '../runtime/files/MachineFiles.ts';

/** Holds the path of the data directory in use, once that has changed. */
const ACTIVE = `${AREA.host}/run/etcd-data-dir`;

/** Replaces etcd's data and returns the data before. */
export type ReplaceData = (entries: EtcdSnapshot['entries']) => EtcdSnapshot;

/** Moves etcd to the data directory of its manifest, if a snapshot was restored there. The directory before keeps its data. */
export function followDataDirectory(files: MachineFiles, replace: ReplaceData): void {
  const manifest = files.disk.entries.get(AREA.host + ETCD_MANIFEST);
  const directory = manifest === undefined ? ETCD_DIRECTORY : etcdDirectory(manifest?.text ?? '');
  if (directory === undefined) return;
  const database = (path: string): string => AREA.host + path + ETCD_DATABASE;
  const snapshot = parseSnapshot(files.disk.get(database(directory))?.text ?? '');
  if (!snapshot) return;
  const before = replace(snapshot.entries);
  files.write(
    database(files.disk.get(ACTIVE)?.text ?? ETCD_DIRECTORY),
    fileNode(snapshotText(before)),
  );
  files.write(database(directory), fileNode(DATABASE_IN_USE));
  files.write(ACTIVE, fileNode(directory));
}

/** Returns the function that replaces the data of all members. */
export function replacerOf(members: readonly EtcdActor[]): ReplaceData {
  return (entries) => {
    const { revision, kvs } = newestProcess(members).etcd.state;
    const before = kvs.values().map(({ key, value }) => [key, JSON.stringify(value)] as const);
    replaceData(members, new Map(entries.map(([key, json]) => [key, JSON.parse(json) as unknown])));
    return { revision, entries: before };
  };
}
