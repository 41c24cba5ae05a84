import { Actor } from '../sim/Actor.ts';
import { rfc3339Micro } from '../sim/rfc3339.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { ContainedProgram, OwnContainer, ProbeTarget } from '../startup/OwnContainer.ts';
import { ownContainer } from '../startup/OwnContainer.ts';
import type { EtcdPlace } from './Etcd.ts';
import { Etcd } from './Etcd.ts';
import type { EtcdCluster } from './members/EtcdCluster.ts';
import type { HostDisk } from './startup/DataDirectory.ts';
import { DataDirectory } from './startup/DataDirectory.ts';
import type { EtcdExit } from './startup/etcdLog.ts';
import { Launch } from './startup/Launch.ts';
import { readSettings } from './startup/readSettings.ts';
import { dateCause, ownCertificate, pairPaths, sideDateError } from './startup/certificateDates.ts';
import { etcdLine } from './startup/etcdLog.ts';

interface Place extends EtcdPlace {
  readonly peers: () => readonly EtcdActor[];
  readonly disk?: HostDisk;
}

/** The process `<machine>/etcd`. */
export class EtcdActor extends Actor implements ContainedProgram {
  readonly etcd: Etcd;
  readonly #place: Place;
  readonly #data: DataDirectory;

  constructor(sim: Simulation, machine: string, place: Place) {
    super(sim, machine, 'etcd');
    this.#place = place;
    this.#data = new DataDirectory(this, place.peers, place.disk);
    this.etcd = this.addPart('etcd', new Etcd(this, place, (exit) => this.#end(exit)));
  }

  configure(container: OwnContainer): void {
    this.sim.changes(this);
    const launch = new Launch(container, { name: this.machine, ip: this.#place.ip }, this.now);
    const settings = readSettings(launch);
    // A stopped member has no role; a leader's would make it send its log while it is reconfigured.
    this.etcd.state.role = 'follower';
    this.#data.open(launch, (url) =>
      settings.peerError === '' ? this.#clusterAt(url) : undefined,
    );
    this.etcd.state.settings = settings;
    const cause = dateCause(settings, this.now);
    if (cause) container.cripple(cause);
  }

  /** Takes the dates of a changed certificate. Open connections to peers outlive one that has expired. */
  reload(container: OwnContainer, hostPath: string): void {
    const { state } = this.etcd;
    for (const side of ['client', 'peer'] as const) {
      if (!pairPaths(container, side).some((p) => container.hostPath(p) === hostPath)) continue;
      const read = ownCertificate(container, side);
      if (!read) continue;
      const hadCause = dateCause(state.settings, this.now);
      const until = side === 'peer' ? Math.max(read.until, this.now) : read.until;
      this.sim.changes(this);
      state.settings = { ...state.settings, [side]: { ...read, until } };
      if (hadCause && !dateCause(state.settings, this.now)) container.recover();
    }
  }

  /** Why a new client cannot complete the handshake; or ''. */
  get clientError(): string {
    const { settings } = this.etcd.state;
    return settings.clientError || sideDateError(settings, 'client', this.now);
  }

  /** Logs that it has refused the certificate of a client. */
  logRejection(error: string): void {
    ownContainer(this)?.log(etcdLine(this.now, 'client', error));
  }

  /** Where it listens for clients, peers and probes. */
  get sockets() {
    const { clientUrls, peerUrls, metricsUrls } = this.etcd.state.settings;
    return [...new Set([...clientUrls, ...peerUrls, ...metricsUrls])].flatMap((url) => {
      const [, scheme, host, port] = /^(\w+):\/\/([\d.]+):(\d+)$/.exec(url) ?? [];
      return host ? [{ host, port: Number(port), isPlain: scheme === 'http' }] : [];
    });
  }

  /** Models: etcdserver/api/etcdhttp/health.go */
  probe({ host, port, path }: ProbeTarget): number | undefined {
    const { settings, lead } = this.etcd.state;
    if (!settings.metricsUrls.includes(`http://${host}:${port}`)) return undefined;
    const name = path.split('?')[0];
    if (name === '/livez' || name === '/metrics' || /^\/health\?.*serializable=true/.test(path))
      return 200;
    if (name !== '/readyz' && name !== '/health') return 404;
    return lead === 0 || (name === '/readyz' && this.etcd.members.own()?.isLearner) ? 503 : 200;
  }

  /** Returns Raft's log lines about the member's roles since its last start. */
  log(): readonly { readonly at: number; readonly text: string }[] {
    const id = this.etcd.members.own()?.key;
    const roles = this.etcd.state.roles.slice(0, this.up ? undefined : -1);
    const first = roles.findLastIndex(({ role }) => role === 'stopped') + 1;
    return roles.slice(id === undefined ? roles.length : first).map(({ at, role, term }) => {
      const msg = `${id} became ${role.replace('preC', 'pre-c')} at term ${term}`;
      return {
        at,
        text: JSON.stringify({ level: 'info', ts: rfc3339Micro(at), logger: 'raft', msg }),
      };
    });
  }

  /** Reduced: the answer takes no time. */
  #clusterAt(url: string): EtcdCluster | undefined {
    const answers = ({ up, etcd: { state } }: EtcdActor): boolean =>
      up && state.settings.peerUrls.includes(url) && state.settings.peerError === '';
    const peer = this.#place.peers().find((p) => answers(p) && !this.sim.silent(this, p));
    return peer?.etcd.state.cluster;
  }

  #end({ cause, code }: EtcdExit): void {
    ownContainer(this)?.exit(cause, code);
    this.sim.stop(this, 'term');
  }
}
