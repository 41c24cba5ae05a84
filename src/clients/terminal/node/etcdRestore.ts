import {
  ETCD_DATABASE,
  ETCD_MANIFEST,
  parseSnapshot,
  snapshotText,
} from '../../../engine/api/etcdFiles.ts';
import { initialMembers } from '../../../engine/api/etcdUrls.ts';
import { dirName } from '../../../engine/shell/paths.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { onNodeDisk } from './NodeFiles.ts';
import type { NodeRun } from './NodeTool.ts';

/** The options of `snapshot restore`. `--initial-cluster` selects the members that stay; each keeps its name and ID. */
export const RESTORE_OPTIONS =
  'data-dir= name= initial-cluster= initial-cluster-token= initial-advertise-peer-urls= bump-revision= mark-compacted skip-hash-check';

/** Reads the snapshot that a command line names. */
export function readSnapshot({ files }: NodeRun, { operands: [, verb, path] }: Options) {
  if (path === undefined) throw new ToolError(`snapshot ${verb} requires exactly one argument`);
  const text = files.read(path);
  const snapshot = parseSnapshot(text);
  if (!snapshot) throw new ToolError('invalid database');
  return { ...snapshot, bytes: text.length };
}

/** `snapshot restore` writes a data directory on the node. */
export async function restoreSnapshot(run: NodeRun, o: Options, members: number): Promise<void> {
  const { revision, entries } = readSnapshot(run, o);
  const directory = o.value('data-dir') ?? `${o.value('name') ?? 'default'}.etcd`;
  const initial = o.value('initial-cluster');
  const peerUrls = initial && initialMembers(initial).flatMap((m) => m.peerUrls);
  await onNodeDisk(run, (files) => {
    if (files.find(directory) && files.list(directory).length > 0)
      throw new ToolError(`data-dir "${directory}" not empty or could not be read`);
    files.makeDirectories(dirName(directory + ETCD_DATABASE));
    files.write(
      directory + ETCD_DATABASE,
      snapshotText({ revision, entries, ...(peerUrls && { peerUrls }) }),
    );
  });
  run.err(
    `hint: the snapshot was restored to ${directory}\nTo start etcd with this data, point the etcd-data volume in ${ETCD_MANIFEST} to that directory\nOn a real cluster, you would then restart the API servers, scheduler, controller manager, and kubelets. Here they pick up the change automatically\n`,
  );
  if (members > 1 && peerUrls?.length !== 1)
    run.err(
      `Warning: not modelled: members with different data. Here all ${members} members change with this one;\na real cluster needs the restore on each of them, with --name and --initial-cluster\n`,
    );
}
