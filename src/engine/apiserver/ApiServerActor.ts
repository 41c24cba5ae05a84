import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { TokenFile } from './authenticate.ts';
import { ApiServer } from './ApiServer.ts';
import { Compactor } from './Compactor.ts';
import { DefinitionKeeper } from './custom/DefinitionKeeper.ts';
import type { EtcdClient } from './EtcdClient.ts';
import { KubernetesService } from './KubernetesService.ts';
import { Loopback } from './Loopback.ts';
import { API_PORT } from '../api/kubeconfig/clusterEndpoint.ts';
import type {
  ContainedProgram,
  OwnContainer,
  ProbeTarget,
  ServingSocket,
} from '../startup/OwnContainer.ts';
import { listensAt, ServerStart } from '../startup/ServerStart.ts';
import { API_SERVER_FLAGS } from './start/flagTable.ts';
import { readSettings } from './start/readSettings.ts';
import type { Members } from './StoreConnection.ts';

/** The health checks that read from etcd. */
const WITH_STORE = /^\/(?:livez|readyz|healthz)(?:\/etcd|\?|$)/;

interface ApiServerOptions extends Members {
  readonly tokens?: TokenFile | undefined;
  readonly ip?: string | undefined;
}

/** The process `<machine>/kube-apiserver`. */
export class ApiServerActor extends Actor implements ContainedProgram {
  readonly apiServer: ApiServer;
  readonly loopback: Loopback;
  readonly compactor: Compactor;
  /** The address of its machine. */
  readonly ip: string;

  /**
   * `tokens` are a token file's users. When
   * `ip` is given, the server adds it to the endpoints of the Service `kubernetes`.
   */
  constructor(sim: Simulation, machine: string, { tokens, ip, ...members }: ApiServerOptions) {
    super(sim, machine, 'kube-apiserver');
    this.apiServer = this.addPart('apiserver', new ApiServer(this, members, tokens));
    this.ip = ip ?? '';
    this.addPart('certificates', this.apiServer.certificates).ip = this.ip;
    const etcd = this.parts.get('etcdClient') as EtcdClient;
    this.compactor = new Compactor(this, etcd);
    this.loopback = new Loopback(this, this.apiServer);
    this.apiServer.loopback = (request) => this.loopback.ask(request);
    this.apiServer.hasPolicy = () => this.loopback.hasPolicy;
    const { cache } = this.apiServer;
    const parts = { etcd, cache, loopback: this.loopback };
    const keeper = this.addPart('definitions', new DefinitionKeeper(this, parts));
    this.apiServer.onDefinition = (name) => keeper.changed(name);
    const endpoint = () => ({
      ip: this.apiServer.state.settings.advertised || this.ip,
      port: this.socket.port,
    });
    if (ip !== undefined) this.addPart('kubernetes', new KubernetesService(this, endpoint, parts));
  }

  get socket(): ServingSocket {
    return this.apiServer.state.settings.socket;
  }

  /** Whether the load balancer at the cluster's address reaches it, and its watch cache is filled. */
  get isBackend(): boolean {
    const { ip } = this;
    return this.apiServer.ready && listensAt(this.socket, { host: ip, port: API_PORT }, ip);
  }

  configure(container: OwnContainer): void {
    const start = new ServerStart(this, container, API_SERVER_FLAGS);
    const version = /:(v1\.\d+\.\d+)$/.exec(container.image)?.[1];
    this.apiServer.state.settings = { ...readSettings(start, this.ip), version };
    this.apiServer.certificates.read(container);
  }

  reload(container: OwnContainer, hostPath: string): void {
    this.apiServer.certificates.reload(container, hostPath);
  }

  /** The PEM of its serving certificate. */
  get certificate(): string | undefined {
    return this.apiServer.certificates.served;
  }

  /** Returns why a client that dials a host refuses its certificate now, or undefined. */
  handshakeError(host: string): string | undefined {
    return this.apiServer.certificates.errorOf('serving', host);
  }

  probe(target: ProbeTarget): number | undefined {
    const { state, authorizer, store } = this.apiServer;
    if (!listensAt(this.socket, target, this.ip) || state.dialUntil > 0) return undefined;
    const { path } = target;
    const refusal = authorizer.probeStatus(path);
    if (refusal !== 200) return refusal;
    const needsStore = WITH_STORE.test(path) && !path.includes('exclude=etcd');
    return needsStore && !(state.ready && store.hasQuorum) ? 500 : 200;
  }
}
