import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { TokenFile } from './authenticate.ts';
import { ApiServer } from './ApiServer.ts';
import { Compactor } from './Compactor.ts';
import { DefinitionKeeper } from './custom/DefinitionKeeper.ts';
import type { EtcdClient } from './EtcdClient.ts';
import { KubernetesService } from './KubernetesService.ts';
import { Loopback } from './Loopback.ts';

interface ApiServerOptions {
  readonly member: () => Actor;
  readonly tokens?: TokenFile | undefined;
  readonly ip?: string | undefined;
}

/** The process `<machine>/kube-apiserver`. */
export class ApiServerActor extends Actor {
  readonly apiServer: ApiServer;
  readonly loopback: Loopback;
  readonly compactor: Compactor;

  /**
   * `member` returns the etcd member on the same machine; `tokens` are a token file's users. When
   * `ip` is given, the server adds it to the endpoints of the Service `kubernetes`.
   */
  constructor(sim: Simulation, machine: string, { member, tokens, ip }: ApiServerOptions) {
    super(sim, machine, 'kube-apiserver');
    this.apiServer = this.addPart('apiserver', new ApiServer(this, member, tokens));
    const etcd = this.parts.get('etcdClient') as EtcdClient;
    this.compactor = new Compactor(this, etcd);
    this.loopback = new Loopback(this, this.apiServer);
    this.apiServer.loopback = (request) => this.loopback.ask(request);
    const { cache } = this.apiServer;
    const parts = { etcd, cache, loopback: this.loopback };
    const keeper = this.addPart('definitions', new DefinitionKeeper(this, parts));
    this.apiServer.onDefinition = (name) => keeper.changed(name);
    if (ip !== undefined) this.addPart('kubernetes', new KubernetesService(this, ip, parts));
  }
}
