import { ENDPOINT_IP } from '../api/kubeconfig/clusterEndpoint.ts';
import type { FindMachine } from '../api/kubeconfig/reachServer.ts';
import { ApiClient } from '../client/ApiClient.ts';
import { SeriesRecorder } from '../client/SeriesRecorder.ts';
import { WatchedServices } from '../network/writers/WatchedServices.ts';
import type { ProxyConfig } from '../network/rules/model/ProxyConfig.ts';
import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { AddonContainer, AddonProgram, OwnContainer } from '../startup/OwnContainer.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import { HEALTH_PORT } from '../network/writers/HealthPorts.ts';
import type { KubeProxyOptions } from './KubeProxy.ts';
import { KubeProxy } from './KubeProxy.ts';
import type { ProxyModels } from '../network/rules/model/ProxyModel.ts';
import { ProxyConfiguration } from './start/ProxyConfiguration.ts';
import { readProxySettings } from './start/readProxySettings.ts';
import { UserspaceMode } from './UserspaceMode.ts';

/** Dependencies of a node's proxier. */
export interface KubeProxyFacts {
  readonly ip: string;
  /** `kubeadm init` may set it after the process was constructed. */
  readonly clusterCIDR: () => string;
  readonly cores: number;
  readonly kernel: () => KernelActor;
  readonly find: FindMachine;
  /** Returns when the sandbox of its Pod was created. */
  readonly podStartedAt: () => number;
  readonly models: ProxyModels;
  readonly onDemand: boolean;
}

/** kubeadm's KubeProxyConfiguration on a node with one network interface. */
function configOf(machine: string, f: KubeProxyFacts): ProxyConfig {
  return {
    nodeName: machine,
    nodeIPs: { IPv4: f.ip },
    interfaces: [
      { name: 'lo', addresses: ['127.0.0.1/8'] },
      { name: 'eth0', addresses: [f.ip] },
    ],
    detectLocalMode: 'ClusterCIDR',
    get clusterCIDRs() {
      return [f.clusterCIDR()];
    },
    podCIDRs: [],
    masqueradeAll: false,
    masqueradeBit: 14,
    localhostNodePorts: true,
    nodePortAddresses: [],
    serviceCIDRs: [],
    nfacct: false,
    conntrackTCPBeLiberal: false,
    ipvsScheduler: '',
    ipvsStrictARP: false,
  };
}

/** The process `<machine>/kube-proxy`. */
export class KubeProxyActor extends Actor implements AddonProgram {
  readonly proxier: KubeProxy;
  readonly userspace: UserspaceMode;
  readonly #configuration: ProxyConfiguration;

  /** `servers` returns the API servers behind the cluster's address, or behind that of a machine. */
  constructor(
    sim: Simulation,
    machine: string,
    servers: (machine?: string) => readonly Actor[],
    facts: KubeProxyFacts,
  ) {
    super(sim, machine, 'kube-proxy');
    const groups = ['system:serviceaccounts', 'system:authenticated'];
    const user = { username: 'system:serviceaccount:kube-system:kube-proxy', groups };
    const api = new ApiClient(this, {
      user,
      userAgent: 'kube-proxy',
      host: () => ENDPOINT_IP,
      servers: () => this.#configuration.reachable(servers),
      onAnswer: (step, response) => this.#configuration.onAnswer(step, response),
    });
    const watched = new WatchedServices(this, api, facts.models);
    const config = configOf(machine, facts);
    const { cores, podStartedAt } = facts;
    this.#configuration = new ProxyConfiguration(this, config, facts.find);
    this.userspace = new UserspaceMode(this, facts.kernel, config, (port, path) =>
      this.proxier.health.answer(port, path),
    );
    const events = new SeriesRecorder(this, api, 'kube-proxy');
    const regarding = { kind: 'Node', name: machine, apiVersion: 'v1' };
    const recordEvent: KubeProxyOptions['recordEvent'] = (type, reason, note) =>
      events.record({ regarding, type, reason, action: 'StartKubeProxy', note });
    const kernel = () => facts.kernel().kernel;
    const options = {
      watched,
      configuration: this.#configuration,
      podStartedAt,
      cores,
      kernel,
      onDemand: facts.onDemand,
      userspace: this.userspace,
      recordEvent,
    };
    this.proxier = new KubeProxy(this, options);
  }

  configure(container: OwnContainer): void {
    this.#configuration.state.read = readProxySettings(container, this.machine, this.now);
  }

  onContainerStart(container: AddonContainer): void {
    container.listen([this.#configuration.state.read!.metrics, { port: HEALTH_PORT }]);
  }

  page(path: string): string | undefined {
    return path === '/proxyMode' ? this.proxier.state.mode : undefined;
  }
}
