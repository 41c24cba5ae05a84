import { databaseText, databaseToken, ETCD_DATABASE, parseSnapshot } from '../../api/etcdFiles.ts';
import type { EtcdSnapshot } from '../../api/etcdFiles.ts';
import type { Actor } from '../../sim/Actor.ts';
import { loadState, saveState } from '../../sim/state.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { FailureCause } from '../../startup/ProgramFailure.ts';
import type { Etcd } from '../Etcd.ts';
import type { KeyValue } from '../EtcdApi.ts';
import type { EtcdCluster } from '../members/EtcdCluster.ts';
import { etcdId, keepMembers, newCluster, votersOf } from '../members/EtcdCluster.ts';
import { newStoreState } from '../mvcc/Store.ts';
import { newRaftState } from '../raft/RaftState.ts';
import { replaceData } from '../replaceData.ts';
import type { Former } from './DataState.ts';
import { listedState, loadListed } from './DataState.ts';
import { etcdLine } from './etcdLog.ts';
import type { AskPeer } from './firstCluster.ts';
import { firstCluster } from './firstCluster.ts';
import type { Launch } from './Launch.ts';

/** Number of former data directories whose content a process keeps. */
const FORMER_MAX = 8;

/** The files of the process's machine. */
export interface HostDisk {
  text(path: string): string | undefined;
  write(path: string, text: string): void;
}

type Process = Actor & { readonly etcd: Etcd };

/** Returns the cause of a start without data: the volume's path, or a flag that leads outside of every volume. */
function directoryCause({ flags }: Launch, path: string | undefined, log: string): FailureCause {
  if (path === undefined) return flags.cause('data-dir', 'mount', log);
  const cause = flags.cause('data-dir', 'file', log);
  return path === cause.value ? cause : { ...cause, setting: `path: ${path}`, value: path };
}

/**
 * Decides at each start which data a member has. The data stays in the process's state, and the
 * database file of a directory holds only a token that names it, or else a restored snapshot.
 * Reduced: in a cluster of one, revisions continue when the data changes.
 */
export class DataDirectory {
  readonly #process: Process;
  readonly #peers: () => readonly Process[];
  readonly #disk: HostDisk | undefined;

  constructor(process: Process, peers: () => readonly Process[], disk: HostDisk | undefined) {
    this.#process = process;
    this.#peers = peers;
    this.#disk = disk;
  }

  /** Gives the stopped process the data of its `--data-dir`. Throws `ProgramExit`. */
  open(launch: Launch, ask: AskPeer): void {
    const { flags, container } = launch;
    const given = flags.text('data-dir') || `${flags.text('name')}.etcd`;
    const directory = `/${given}`.replaceAll(/\/+/g, '/').replace(/\/$/, '');
    const path = container.hostPath(directory);
    const text = container.read(directory + ETCD_DATABASE);
    const snapshot = parseSnapshot(text ?? '');
    const fields = { 'data-dir': given, 'dir-type': text === undefined ? 'empty' : 'member' };
    const log = etcdLine(launch.now, text === undefined ? 'empty' : 'initialized', fields);
    const isMisplaced =
      text === undefined &&
      this.#disk?.text(this.#etcd.state.path + ETCD_DATABASE) ===
        databaseText(this.#etcd.state.token);
    if (isMisplaced && flags.text('initial-cluster-state') === 'new')
      container.cripple(directoryCause(launch, path, log));
    else container.log(log);
    if (text !== undefined && !snapshot) this.#reopen(launch, text, path);
    else {
      if (snapshot) this.#restore(launch, snapshot);
      else this.#begin(launch, ask);
      this.#etcd.state.token = `${launch.host.name} ${launch.now}`;
      if (path !== undefined)
        this.#disk?.write(path + ETCD_DATABASE, databaseText(this.#etcd.state.token));
    }
    this.#etcd.state.path = path;
    if (flags.isOn('force-new-cluster')) this.#forceAlone();
  }

  get #etcd(): Etcd {
    return this.#process.etcd;
  }

  #begin(launch: Launch, ask: AskPeer): void {
    const { id, cluster, joins } = firstCluster(launch, ask);
    this.#leave(false);
    if (!joins && cluster.members.length === 1) return this.#beginAlone(cluster, new Map());
    loadState(
      this.#etcd.state,
      saveState({ ...newRaftState(id, []), ...newStoreState(), cluster }),
    );
    if (!joins) this.#etcd.configure(cluster);
  }

  /** The cluster's ID differs from that of every earlier cluster of this member. */
  #beginAlone(cluster: EtcdCluster, values: ReadonlyMap<string, unknown>): void {
    const etcd = this.#etcd;
    etcd.state.id = cluster.members[0]!.id;
    etcd.configure({ ...cluster, id: etcdId(cluster.id + this.#process.now) });
    replaceData([this.#process], values);
  }

  #restore({ flags, container }: Launch, { entries, peerUrls }: EtcdSnapshot): void {
    const { state, members } = this.#etcd;
    const values = new Map(entries.map(([key, json]) => [key, JSON.parse(json) as unknown]));
    const own = members.isRemoved() ? undefined : members.own();
    const isListed = (urls: readonly string[]) => urls.some((url) => peerUrls?.includes(url));
    const listed = state.cluster.members.filter((m) => m === own || isListed(m.peerUrls));
    if (
      peerUrls?.some((url) => !listed.some((m) => m.peerUrls.includes(url))) &&
      peerUrls.length > 1
    )
      container.notModelled('a restore with members that were not in the cluster before');
    // It belongs to the chain of the change that stopped the process.
    const { sim } = this.#process;
    sim.blaming(this.#process, () =>
      sim.note(this.#process, { kind: 'work', verb: 'Restored', object: '' }),
    );
    this.#leave(true);
    if (!own) {
      const urls = flags.list('initial-advertise-peer-urls');
      const founder = { name: flags.text('name'), peerUrls: urls, clientUrls: [] };
      return this.#beginAlone(newCluster([founder]), values);
    }
    const cluster = keepMembers(
      state.cluster,
      (m) => m === own || (peerUrls ? listed.includes(m) : m.name !== ''),
    );
    this.#etcd.configure(cluster);
    replaceData(this.#members(), values, cluster);
  }

  /** Returns the processes of its cluster's members. */
  #members(): readonly Process[] {
    const { state, members } = this.#etcd;
    return this.#peers().filter((p) =>
      state.cluster.members.some((m) => members.process(m.id) === p),
    );
  }

  #reopen(launch: Launch, text: string, path: string | undefined): void {
    const s = this.#etcd.state;
    const token = databaseToken(text);
    if (token === undefined) throw launch.exit('data-dir', 'file', 'database', 'invalid database');
    if (token === s.token && s.id !== 0) {
      if (path !== s.path && this.#disk?.text(s.path + ETCD_DATABASE) === text)
        launch.container.notModelled(
          'a copy of a data directory; it has the present data of the original',
        );
      return;
    }
    const former = s.former.find((f) => f.token === token);
    if (!former) {
      const log = `not modelled: the data directory of another machine, or one before the last ${FORMER_MAX}`;
      throw new ProgramExit(launch.flags.cause('data-dir', 'file', log));
    }
    s.former = s.former.filter((f) => f !== former);
    this.#leave(former.isShared);
    this.#return(former);
    s.token = token;
  }

  #return({ state: saved, isShared }: Former): void {
    const etcd = this.#etcd;
    const cluster = saved['cluster'] as EtcdCluster;
    const changesAll = isShared && cluster.id === etcd.state.cluster.id;
    if (!changesAll && cluster.members.length > 1)
      return loadListed(etcd.state, { ...saved, role: 'follower' });
    const kvs = saved['kvs'] as readonly (readonly [string, KeyValue])[];
    if (!changesAll) {
      etcd.state.id = saved['id'] as number;
      etcd.configure(cluster);
    }
    replaceData(this.#members(), new Map(kvs.map(([key, kv]) => [key, kv.value])));
  }

  /** Keeps the present data under its token, unless no directory of the machine can name it. */
  #leave(isShared: boolean): void {
    const s = this.#etcd.state;
    if (s.id === 0 || s.path === undefined) return;
    const { former: _earlier, ...state } = listedState(s);
    const former = { token: s.token, state, isShared };
    s.former = [...s.former.slice(1 - FORMER_MAX), former];
  }

  /** Drops the other members and the entries that are not committed. */
  #forceAlone(): void {
    const etcd = this.#etcd;
    const s = etcd.state;
    const own = etcd.members.own();
    if (!own || s.cluster.members.length === 1) return;
    s.stable = s.commit = s.applied;
    const alone = keepMembers(s.cluster, (m) => m === own);
    etcd.configure({
      ...alone,
      members: [{ ...own, isLearner: false }],
      formerVoters: votersOf(s.cluster),
    });
  }
}
