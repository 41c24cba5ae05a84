import { STORAGE_PLACES, type StorageDisk } from '../../../../../protocol/storage.ts';
import { groupedBy } from '../../../../../engine/sim/groupedBy.ts';
import { type ResolvedRow, resolveRows, type StorageFacts } from './StorageFacts.ts';

/** The places that are drawn as boxes, from the outermost inward. */
export const BOXES = ['zone', 'node', 'pod', 'container'] as const;

export type BoxKind = (typeof BOXES)[number];

const NODES_MAX = 3;

/** One line of the picture. Without a row, it only gives a disk or a cable its place. */
export interface Lane extends Partial<ResolvedRow> {
  /** The id of each box around it, or ''. */
  readonly within: Readonly<Record<BoxKind, string>>;
}

/** Returns the rows that are worth a line, failures first. A container's own files need a reason. */
export function tellingRows(facts: StorageFacts): readonly ResolvedRow[] {
  const all = resolveRows(facts);
  const isOwn = ({ disk }: ResolvedRow): boolean => disk?.place === 'container';
  const rank = (line: ResolvedRow): number =>
    line.row.isFailing ? 0 : line.claim || line.row.missesClaim ? 1 : isOwn(line) ? 3 : 2;
  const matters = ({ row, disk }: ResolvedRow) =>
    row.missesClaim ||
    disk?.files?.first.some(({ fate }) => facts.pods.length === 1 || fate === 'gone');
  const telling = all.filter((line) => !isOwn(line) || matters(line));
  return (telling.length > 0 ? telling : all).toSorted((a, b) => rank(a) - rank(b));
}

/** Returns the name under which a reader chooses a row. The rows that share a claim have the same. */
export function pathName({ row, claim, volume, disk }: ResolvedRow): string {
  return claim?.name ?? volume?.name ?? (disk?.place === 'node' ? disk.label : row.path);
}

/** Returns whether a lane lies within the box in which its disk belongs. */
export function isAtHome({ disk, within }: Lane): boolean {
  if (disk?.place === 'node') return !disk.node || disk.node === within.node;
  return disk?.place !== 'zone' || !disk.zone || disk.zone.split(', ').includes(within.zone);
}

function sorted(lanes: readonly Lane[], facts: StorageFacts): readonly Lane[] {
  const depth = ({ disk }: Lane): number => STORAGE_PLACES.indexOf(disk?.place ?? 'unknown');
  const age = ({ pod }: Lane): number => (pod ? facts.pods.indexOf(pod) : facts.pods.length);
  const byName = (a: string, b: string): number =>
    Number(!a) - Number(!b) || a.localeCompare(b, 'en', { numeric: true });
  return lanes.toSorted(
    (a, b) =>
      byName(a.within.zone, b.within.zone) ||
      byName(a.within.node, b.within.node) ||
      age(a) - age(b) ||
      byName(a.within.container, b.within.container) ||
      depth(a) - depth(b),
  );
}

function lanesFor(
  lines: readonly Partial<ResolvedRow>[],
  facts: StorageFacts,
  hasContainers: boolean,
): readonly Lane[] {
  const hasZones = lines.some(({ disk }) => disk?.place === 'zone' && disk.zone);
  const onNode = (node: string) => {
    const zone = (hasZones && facts.nodes.find(({ name }) => name === node)?.zone) || '';
    return { zone, node, pod: '', container: '' };
  };
  const homeOf = (disk: StorageDisk | undefined) =>
    disk?.place === 'zone'
      ? { ...onNode(disk.attachments[0]?.node ?? ''), zone: disk.zone.split(', ')[0]! }
      : onNode(disk?.place === 'node' ? disk.node : '');
  const lanes = lines.map((line): Lane => {
    const { row, pod, disk } = line;
    if (!pod) return { ...line, within: homeOf(disk) };
    const needsContainer = lines.some(
      (other) => other.pod === pod && (!other.row!.via || other.row!.container !== row!.container),
    );
    const container =
      row!.container && (hasContainers || needsContainer) ? `${pod.key}/${row!.container}` : '';
    return { ...line, within: { ...onNode(pod.node), pod: pod.key, container } };
  });
  for (const [disk, users] of groupedBy(lanes, (lane) => lane.disk)) {
    const { claim, volume } = users[0]!;
    const holders = disk?.attachments.filter(({ state }) => state !== 'refused') ?? [];
    const formerNode = users[0]!.pod && facts.cameFrom?.[disk?.id ?? ''];
    const added = [...holders.map(({ node }) => node), formerNode ?? '']
      .filter((node) => node && !users.some(({ within }) => within.node === node))
      .slice(0, 1)
      .map((node) => ({ claim, volume, disk, within: onNode(node) }));
    if (![...users, ...added].some(isAtHome))
      added.push({ claim, volume, disk, within: homeOf(disk) });
    lanes.push(...added);
  }
  return sorted(lanes, facts);
}

interface Limits {
  readonly most: number;
  /** The `pathName` of the rows that come first, or that are the only ones. */
  readonly path?: string | undefined;
  readonly isOnly?: boolean;
  /** Draws even those containers that are alone and have no files of their own. */
  readonly hasContainers?: boolean;
}

/** Returns the lanes that fit, sorted by place, and the number of rows that are left out. */
export function chooseLanes(
  facts: StorageFacts,
  { most, path, isOnly, hasContainers = false }: Limits,
) {
  const rows = tellingRows(facts);
  const groups = groupedBy(rows, pathName);
  const first = groups.get(path ?? '') ?? [...groups.values()][0] ?? [];
  // One Pod that works beside one that fails says more than two that fail.
  const contrast = first.filter(({ row }) => !row.isFailing).slice(0, 1);
  const earlier = facts.earlierDisks.map((disk) => ({ disk }));
  const candidates = isOnly ? first : rows;
  const changed = candidates.filter(({ row }) => row.via && facts.changedRows?.includes(row.id));
  const wanted = new Set([
    ...first.slice(0, 1),
    ...changed.slice(-1),
    ...contrast,
    ...changed,
    ...first,
    ...candidates,
    ...earlier,
  ]);
  const chosen: Partial<ResolvedRow>[] = [];
  for (const line of wanted) {
    const lanes = lanesFor([...chosen, line], facts, hasContainers);
    const nodes = new Set(lanes.flatMap(({ within }) => within.node || []));
    if (chosen.length === 0 || (lanes.length <= most && nodes.size <= NODES_MAX)) chosen.push(line);
  }
  const order = ({ row }: Partial<ResolvedRow>) =>
    row ? facts.rows.indexOf(row) : facts.rows.length;
  return {
    lanes: lanesFor(
      chosen.toSorted((a, b) => order(a) - order(b)),
      facts,
      hasContainers,
    ),
    omitted: wanted.size - chosen.length + facts.moreRows,
  };
}

/** Returns the row whose Pending claim opens into a board, if there is one. */
export function boardRow(facts: StorageFacts, path: string | undefined): ResolvedRow | undefined {
  const rows = tellingRows(facts);
  const chosen = rows.find((line) => pathName(line) === path);
  const line = chosen ?? rows[0];
  const state = line?.claim?.board?.state;
  // A claim that is about to bind would open its board only for a moment.
  if (!state || state === 'binding') return undefined;
  const isSole = rows.every(({ claim }) => claim === line.claim);
  return state === 'stuck' || chosen || isSole ? line : undefined;
}
