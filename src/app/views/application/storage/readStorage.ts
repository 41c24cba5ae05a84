import type { SendOrder } from '../../../../protocol/orders.ts';
import type { StorageAnswer, WhatIf } from '../../../../protocol/storage.ts';
import { pathName, tellingRows } from './facts/lanes.ts';
import { resolveRows, type StorageFacts } from './facts/StorageFacts.ts';
import { withDiskFates } from './facts/withDiskFates.ts';

function union<T>(a: readonly T[], b: readonly T[], identity: keyof T): readonly T[] {
  return [...new Map([...a, ...b].map((item) => [item[identity], item])).values()];
}

function united(a: StorageAnswer, b: StorageAnswer): StorageAnswer {
  return {
    ...a,
    rows: union(a.rows, b.rows, 'id'),
    pods: union(a.pods, b.pods, 'key'),
    claims: union(a.claims, b.claims, 'key'),
    volumes: union(a.volumes, b.volumes, 'key'),
    disks: union(a.disks, b.disks, 'id'),
    nodes: union(a.nodes, b.nodes, 'name'),
    earlierDisks: a.earlierDisks.filter(({ id }) => !b.disks.some((disk) => disk.id === id)),
  };
}

function changedRows(answer: StorageAnswer, before: StorageAnswer): readonly string[] {
  const statesOf = (one: StorageAnswer) =>
    new Map(resolveRows(one).map(({ row, pod }) => [row.id, `${pod?.status} ${pod?.node}`]));
  const earlier = statesOf(before);
  return [...statesOf(answer)].flatMap(([id, state]) => (earlier.get(id) === state ? [] : id));
}

/**
 * Reads where a subject's data lives, and what has become of the files of an earlier answer. If the
 * subject has been deleted since then, the picture goes on with its workload, or its claims and volumes.
 */
export async function readStorage(
  order: SendOrder,
  subject: string,
  before?: StorageAnswer,
): Promise<StorageFacts | undefined> {
  const { pods = [], claims = [], volumes = [], disks: earlier } = before ?? {};
  for (const key of new Set([subject, ...pods.map(({ workload }) => workload)])) {
    const answer = await order({ ask: 'storage', key, earlier });
    if (!answer) continue;
    const facts = withDiskFates(answer, before);
    return before ? { ...facts, changedRows: changedRows(answer, before) } : facts;
  }
  const answers = await Promise.all(
    [...claims, ...volumes].map(({ key }) => order({ ask: 'storage', key, earlier })),
  );
  const remains = answers.filter((answer) => answer !== undefined);
  return remains[0] && withDiskFates({ ...remains.reduce(united), subject, whatIf: [] }, before);
}

/** Turns facts to a chosen path, so that What if… never acts on a Pod which the picture leaves out for it. */
export async function aboutPath(
  order: SendOrder,
  facts: StorageFacts | undefined,
  path: string | undefined,
): Promise<StorageFacts | undefined> {
  if (!facts || !path) return facts;
  const rows = tellingRows(facts)
    .filter((line) => pathName(line) === path)
    .map(({ row }) => row);
  if (!rows[0]) return facts;
  const isOnPath = (event: WhatIf): boolean => rows.some((row) => row.pod === event.pod);
  const { pod, claim, volume } = rows[0];
  if (pod && facts.whatIf.some(isOnPath)) return { ...facts, path };
  const key = pod ? facts.subject : claim || volume || facts.subject;
  const answer = await order({ ask: 'storage', key, pod });
  return { ...facts, path, whatIf: answer?.whatIf.filter(isOnPath) ?? [] };
}
