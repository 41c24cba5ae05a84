import { initialMembers, urlsError } from '../../api/etcdUrls.ts';
import type { EtcdCluster, Member } from '../members/EtcdCluster.ts';
import { etcdId, newCluster, sortedMembers } from '../members/EtcdCluster.ts';
import type { Launch } from './Launch.ts';

type Initial = ReturnType<typeof initialMembers>;

/** Returns the cluster of the member that answers at a peer URL. */
export type AskPeer = (url: string) => EtcdCluster | undefined;

/** The place of a process that starts without data. */
export interface FirstCluster {
  readonly id: number;
  readonly cluster: EtcdCluster;
  /** It joins a running cluster, and gets Raft's configuration with the leader's snapshot. */
  readonly joins: boolean;
}

const listText = (all: Initial): string =>
  all.flatMap((m) => m.peerUrls.map((url) => `${m.name}=${url}`)).join();

const hasUrls = (a: Pick<Member, 'peerUrls'>, b: Pick<Member, 'peerUrls'>): boolean =>
  a.peerUrls.toSorted().join() === b.peerUrls.toSorted().join();

function clusterText(cluster: EtcdCluster): string {
  const members = sortedMembers(cluster).map(
    (m) =>
      `&{ID:${m.key} RaftAttributes:{PeerURLs:[${m.peerUrls.join(' ')}] IsLearner:${m.isLearner}} Attributes:{Name:${m.name} ClientURLs:[${m.clientUrls.join(' ')}]}}`,
  );
  return `{ClusterID:${cluster.id} Members:[${members.join(' ')}] RemovedMemberIDs:[]}`;
}

/** Models: etcd config.ServerConfig advertiseMatchesCluster */
function advertiseError(own: Initial[number], advertised: readonly string[]): string | undefined {
  const { name, peerUrls } = own;
  const missing = peerUrls.filter((url) => !advertised.includes(url));
  if (missing.length > 0) {
    const why =
      advertised.length === peerUrls.length
        ? `resolved urls: "${advertised[0]}" != "${peerUrls[0]}"`
        : `len([${advertised.map((u) => `"${u}"`).join(' ')}]) != len([${peerUrls.map((u) => `"${u}"`).join(' ')}])`;
    return `--initial-cluster has ${listText([{ name, peerUrls: missing }])} but missing from --initial-advertise-peer-urls=${advertised.join()} (${why})`;
  }
  const extra = advertised.filter((url) => !peerUrls.includes(url));
  return extra.length === 0
    ? undefined
    : `--initial-advertise-peer-urls has ${extra.join()} but missing from --initial-cluster=${listText([{ name, peerUrls: advertised }])}`;
}

/** Models: etcd membership.ValidateClusterAndAssignIDs */
function joinError(existing: EtcdCluster | undefined, all: Initial): string | undefined {
  if (!existing)
    return 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
  const prefix = `error validating peerURLs ${clusterText(existing)}`;
  if (existing.members.length !== all.length) return `${prefix}: member count is unequal`;
  const other = sortedMembers(existing).find((m) => !all.some((given) => hasUrls(given, m)));
  return (
    other &&
    `${prefix}: PeerURLs: no match found for existing member (${other.key}, [${other.peerUrls.join(' ')}]), last resolver error (resolved urls: "${other.peerUrls[0]}" != "${all.at(-1)!.peerUrls[0]}")`
  );
}

/**
 * Founds a cluster or joins one, as the flags `--initial-*` ask. Throws `ProgramExit`.
 * Models: etcdserver bootstrapNewClusterNoWAL, bootstrapExistingClusterNoWAL
 */
export function firstCluster(launch: Launch, ask: AskPeer): FirstCluster {
  const { flags } = launch;
  const refuse = (flag: string, error: string) => launch.exit(flag, 'value', 'start', error);
  const name = flags.text('name');
  const advertised = flags.list('initial-advertise-peer-urls').toSorted();
  const given = flags.text('initial-cluster');
  const all = given === '' ? [{ name, peerUrls: advertised }] : initialMembers(given);
  const urls = all.flatMap((m) => m.peerUrls);
  const invalid = urlsError(urls);
  if (invalid) throw refuse('initial-cluster', `error setting up initial cluster: ${invalid}`);
  const own = all.find((m) => m.name === name);
  if (!own)
    throw refuse('name', `couldn't find local name "${name}" in the initial cluster configuration`);
  const joins = flags.text('initial-cluster-state') === 'existing';
  const mismatch = joins ? undefined : advertiseError(own, advertised);
  if (mismatch) throw refuse('initial-cluster', mismatch);
  if (new Set(urls).size < urls.length)
    throw refuse('initial-cluster', `initial cluster ${listText(all)} has duplicate url`);
  const others = urls.filter((url) => !own.peerUrls.includes(url));
  const existing = others.map((url) => ask(url)).find((found) => found !== undefined);
  const known = existing?.members.find((m) => hasUrls(m, own));
  if (joins) {
    const error = joinError(existing, all);
    if (error) throw refuse('initial-cluster', error);
    return { id: known!.id, cluster: existing!, joins };
  }
  const token = flags.text('initial-cluster-token').replace(/^etcd-cluster$/, '');
  if (known?.key === etcdId(`${known?.name}${token}`) && known.clientUrls.length > 0)
    throw launch.exit(
      'data-dir',
      'file',
      'start',
      `member ${known.key} has already been bootstrapped`,
    );
  const founders = all.map((m) => ({ ...m, clientUrls: [] }));
  const cluster = newCluster(founders, token);
  if (existing && existing.id !== cluster.id)
    launch.container.cripple(
      launch.cause('initial-cluster', 'value', 'mismatch', 'cluster ID mismatch'),
    );
  return { id: all.indexOf(own) + 1, cluster, joins };
}
