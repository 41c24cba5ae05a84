import type { StorageAnswer, StorageDisk, StorageRow } from '../../../../../protocol/storage.ts';

/** What the picture draws: the worker's answer, and what has become of the files since an earlier one. */
export interface StorageFacts extends StorageAnswer {
  /** A Pod or a file has gone since then, so the files show their fates. */
  readonly showsFates?: boolean;
  /** By a disk's id, the node that still has the files which its Pod no longer sees. */
  readonly leftOn?: Readonly<Record<string, string>>;
  /** By a disk's id, the node to which it was attached. That node stays in the picture. */
  readonly cameFrom?: Readonly<Record<string, string | undefined>>;
  /** The ids of the rows that are new since then, or whose Pod has another status or node. */
  readonly changedRows?: readonly string[];
  /** The path that the reader has chosen. The caption and What if… are about it. */
  readonly path?: string;
  /** A prediction is open, so the picture states no rule. */
  readonly isUnexplained?: boolean;
  /** A slide asks what will happen, so a hostPath is shown with a node that its Pod could move to. */
  readonly isAsked?: boolean;
}

/** Returns a row with the things that it points to. */
function resolveRow({ pods, claims, volumes, disks }: StorageAnswer, row: StorageRow) {
  return {
    row,
    pod: pods.find(({ key }) => key === row.pod),
    claim: claims.find(({ key }) => key === row.claim),
    volume: volumes.find(({ key }) => key === row.volume),
    disk: disks.find(({ id }) => id === row.disk),
  };
}

export type ResolvedRow = ReturnType<typeof resolveRow>;

/** Returns every row with the things that it points to. */
export function resolveRows(answer: StorageAnswer): readonly ResolvedRow[] {
  return answer.rows.map((row) => resolveRow(answer, row));
}

/** Returns whether a disk is known to have a file now. */
export function holdsFiles(disk: StorageDisk | undefined): boolean {
  return disk?.files?.first.some(({ fate }) => fate !== 'gone') === true;
}

/** Returns whether a node is powered off, not Ready, or gone. */
export function isNodeDown({ nodes }: StorageAnswer, node: string): boolean {
  return nodes.some(({ name, isDown }) => name === node && isDown);
}

/** Returns whether a folder is another one than the first that its volume or hostPath leads to. */
export function isSecondFolder({ disks, rows }: StorageAnswer, disk: StorageDisk): boolean {
  // Separate local volumes often have the same path on their nodes.
  const volumeOf = (id: string) => rows.find((row) => row.disk === id)?.volume;
  const alike = disks.filter(
    ({ id, place, label, node }) =>
      place === 'node' && node && label === disk.label && volumeOf(id) === volumeOf(disk.id),
  );
  return alike.includes(disk) && disk !== (alike.find(holdsFiles) ?? alike[0]);
}
