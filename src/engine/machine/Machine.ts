import { CoreDnsActor } from '../addons/coredns/CoreDnsActor.ts';
import type { WaysToServers } from '../addons/ebpfagent/AgentStart.ts';
import { IngressControllerActor } from '../addons/ingress/IngressControllerActor.ts';
import { ownRange } from '../addons/overlaycni/CniInstaller.ts';
import { OverlayCniActor } from '../addons/overlaycni/OverlayCniActor.ts';
import type { PolicyModels } from '../addons/overlaycni/PolicyModels.ts';
import type { ClusterConfig, MachineConfig } from '../api/ClusterConfig.ts';
import { milliValue } from '../api/quantity.ts';
import { controlPlanePods } from '../bootstrap/controlPlanePods.ts';
import type { Installation } from '../bootstrap/files/installedFiles.ts';
import { installedFiles } from '../bootstrap/files/installedFiles.ts';
import { systemImages } from '../bootstrap/manifests.ts';
import { KUBERNETES_VERSION } from '../api/release.ts';
import { KubeletActor } from '../kubelet/KubeletActor.ts';
import { KubeProxyActor } from '../kubeproxy/KubeProxyActor.ts';
import type { ProxyModels } from '../network/rules/model/ProxyModel.ts';
import { KernelActor } from '../network/kernel/KernelActor.ts';
import { lacksServices } from '../network/kernel/lacksServices.ts';
import { bindsAddress } from '../network/kernel/NodeRules.ts';
import type { ClusterFabric } from '../network/path/ClusterFabric.ts';
import type { NetMachine } from '../network/path/Fabric.ts';
import type { ObjectLookup } from '../runtime/calls/ObjectLookup.ts';
import { componentLog } from './componentLog.ts';
import { ContainerdActor } from '../runtime/ContainerdActor.ts';
import type { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { KubeadmRuns } from './KubeadmRuns.ts';
import { EPOCH } from '../sim/time.ts';
import { constructOnDemand } from './onDemand.ts';
import { API_PORT, ENDPOINT_IP } from '../api/kubeconfig/clusterEndpoint.ts';
import type { ServerMachine } from '../api/kubeconfig/reachServer.ts';
import { Systemd } from './systemd/Systemd.ts';
import { announceRequest } from '../controllers/certificates/RequestController.ts';

/** A machine with the processes that every node has. */
export interface Machine {
  readonly config: MachineConfig;
  readonly runtime: ContainerdActor;
  readonly kubelet: KubeletActor;
  readonly kernel: KernelActor;
  readonly proxy: KubeProxyActor;
  /** Runs while the machine has a container of CoreDNS. */
  readonly dns: CoreDnsActor;
  /** The agent of the Pod network. */
  readonly agent: OverlayCniActor;
  /** Runs while the machine has a container of ingress-nginx. */
  readonly ingress: IngressControllerActor;
  /** Its processes, except those of a control plane. */
  readonly actors: readonly Actor[];
}

/** What the machines of a cluster share. */
export interface MachineContext {
  readonly sim: Simulation;
  readonly cluster: ClusterConfig;
  readonly fabric: ClusterFabric;
  readonly kubeadm: KubeadmRuns;
  readonly servers: () => readonly Actor[];
  readonly objects: () => ObjectLookup;
  readonly proxyModels: ProxyModels;
  readonly agentModels: ProxyModels;
  readonly policyModels: PolicyModels;
}

function installationOf(machine: MachineConfig, { cluster, fabric }: MachineContext): Installation {
  const podSubnet = fabric.podNetwork;
  const index = cluster.controlPlanes.indexOf(machine);
  const other = cluster.prepared?.includes(machine) ? 'prepared' : 'worker';
  return {
    machine,
    role: index < 0 ? other : index === 0 ? 'first' : 'control-plane',
    version: cluster.version ?? KUBERNETES_VERSION,
    at: cluster.epoch ?? EPOCH,
    pods:
      index < 0
        ? []
        : controlPlanePods(machine, cluster.controlPlanes, { version: cluster.version, podSubnet }),
  };
}

function serverMachine({ sim, fabric }: MachineContext, host: string): ServerMachine | undefined {
  const { name, ip = '' } = fabric.byName(host) ?? fabric.byNodeIP(host) ?? {};
  if (name === undefined) return undefined;
  return { name, ip, apiPort: sim.find(`${name}/kube-apiserver`) && API_PORT };
}

/**
 * Returns the API servers behind the address of a machine, or else of the cluster. A node that has
 * bound this address for a Service connects to itself instead.
 */
function reachableServers(
  { fabric, servers }: MachineContext,
  from: KernelActor,
  machine?: string,
): readonly Actor[] {
  const ip = machine ? fabric.byName(machine)?.ip : ENDPOINT_IP;
  if (ip && machine !== from.machine && bindsAddress(from.kernel.state.rules, ip)) return [];
  return machine ? servers().filter((s) => s.machine === machine) : servers();
}

function waysToServers(context: MachineContext, kernel: () => KernelActor): WaysToServers {
  return {
    direct: (machine) => reachableServers(context, kernel(), machine),
    // Only rules or maps in the node's kernel lead from the Service `kubernetes` to a server.
    byService: () => (lacksServices(kernel()) ? [] : context.servers()),
    machineAt: (host) => serverMachine(context, host)?.name,
  };
}

/** Constructs a machine's processes. Keyframes depend on their order. */
export function createMachine(config: MachineConfig, context: MachineContext): Machine {
  const { sim, cluster, servers, agentModels: models } = context;
  const { name } = config;
  const installation = installationOf(config, context);
  const ways = waysToServers(context, () => kernel);
  const { direct: reachable, byService } = ways;
  const runtime: ContainerdActor = new ContainerdActor(sim, name, {
    cniTemplate: !cluster.addons,
    size: config,
    installed: () => installedFiles(installation),
    construct: (program) =>
      constructOnDemand(program, runtime, { ways, kernel: () => kernel, models }),
  });
  runtime.containerd.statics.derivedLog = componentLog;
  runtime.containerd.programs.objects = context.objects;
  const system = cluster.addons ? systemImages(cluster.version) : [];
  runtime.containerd.preload([...config.images, ...system]);
  const kubelet = new KubeletActor(sim, name, {
    servers: reachable,
    runtime: () => runtime.containerd,
    // After a reset it no longer registers as the node that it was at the boot.
    get machine() {
      return context.kubeadm.on(name)?.state.role ? { ...config, labels: {}, taints: [] } : config;
    },
    version: cluster.version ?? KUBERNETES_VERSION,
    find: (host) => serverMachine(context, host),
    announceRequest: () => announceRequest(sim),
    journal: (line) => systemd.log('kubelet', line),
    staticPods: cluster.addons ? installation.pods : [],
    componentLog,
  });
  const kernel: KernelActor = new KernelActor(sim, name, context.fabric, () => runtime.servers);
  const systemd = new Systemd(
    kernel,
    runtime.containerd,
    cluster.prepared?.includes(config) ?? false,
  );
  const inside = (program: string) => runtime.daemonContainer(program);
  const proxy = new KubeProxyActor(sim, name, reachable, {
    ip: config.ip,
    clusterCIDR: () => context.fabric.podNetwork,
    cores: Math.max(1, Math.floor(milliValue(config.cpu) / 1000)),
    kernel: () => kernel,
    find: (host) => serverMachine(context, host),
    podStartedAt: () => inside('kube-proxy').podStartedAt,
    models: context.proxyModels,
    onDemand: cluster.preset !== undefined,
  });
  kernel.needsProxy = cluster.addons;
  kernel.loads.node = {
    ownerOf: (ip) => runtime.cni.ownerOf(ip),
    isOwn: (ip) => ip === config.ip || runtime.cni.ownerOf(ip) !== undefined,
  };
  const dns = new CoreDnsActor(sim, name, byService, runtime.daemonContainers('coredns'));
  const agent = new OverlayCniActor(sim, name, servers, {
    cni: () => runtime.cni,
    ownRange: () => (context.kubeadm.podCIDR === '' ? ownRange(config.ip) : undefined),
    firewall: () => kernel.firewall,
    models: context.policyModels,
  });
  const ingress = new IngressControllerActor(
    sim,
    name,
    byService,
    inside('nginx-ingress-controller'),
  );
  const actors = sim.actors.slice(runtime.id);
  return { config, runtime, kubelet, kernel, proxy, dns, agent, ingress, actors };
}

/** Returns a machine as the network sees it. */
export function netMachineOf(machine: Machine): NetMachine {
  return new NetworkSide(machine);
}

/** This is a class because V8 reads every field slowly in an object literal that has a getter. */
class NetworkSide implements NetMachine {
  readonly name: string;
  readonly ip: string;
  readonly kernel: NetMachine['kernel'];
  readonly firewall: NetMachine['firewall'];
  readonly cni: NetMachine['cni'];
  readonly #actor: Machine['kernel'];

  constructor({ config, kernel, runtime }: Machine) {
    this.name = config.name;
    this.ip = config.ip;
    this.kernel = kernel.kernel;
    this.firewall = kernel.firewall;
    this.cni = runtime.cni;
    this.#actor = kernel;
  }

  get up(): boolean {
    return this.#actor.mailbox.up;
  }
}
