import type { ClusterCommand, RecordedCommand, RequestCommand } from './api/ClusterCommand.ts';
import { CloudActor } from './addons/cloud/CloudActor.ts';
import { PolicyModels } from './addons/overlaycni/PolicyModels.ts';
import { newestProcess } from './etcd/members/newestProcess.ts';
import type { ClusterConfig, MachineConfig, Preset } from './api/ClusterConfig.ts';
import type { ApiServerActor } from './apiserver/ApiServerActor.ts';
import { KUBERNETES_VERSION } from './api/release.ts';
import type { Manifest } from './api/kubeadm/Manifest.ts';
import { bootManifests } from './bootstrap/manifests.ts';
import type { ControllerManager } from './controllers/ControllerManager.ts';
import type { EtcdActor } from './etcd/EtcdActor.ts';
import { objectsForStandIns } from './machine/objectsForStandIns.ts';
import { noteBreak } from './operations/noteBreak.ts';
import { KubectlActor, clientRequestOf } from './operations/KubectlActor.ts';
import { applyFault, faultError } from './operations/faults.ts';
import { startProcesses, stopProcess, systemdOf } from './machine/systemd/startProcesses.ts';
import { Traffic } from './network/client/Traffic.ts';
import { KernelActor } from './network/kernel/KernelActor.ts';
import { agentPortsOf } from './network/rules/ebpf/agentPortsOf.ts';
import { ProxyModels } from './network/rules/model/ProxyModel.ts';
import { ClusterFabric } from './network/path/ClusterFabric.ts';
import type { Machine, MachineContext } from './machine/Machine.ts';
import { createMachine, netMachineOf } from './machine/Machine.ts';
import { ControlPlanes } from './machine/ControlPlanes.ts';
import { KubeadmRuns } from './machine/KubeadmRuns.ts';
import type { KubeadmRequest } from './api/KubeadmCall.ts';
import { KUBEADM_PATH } from './api/KubeadmCall.ts';
import { ON_DEMAND, onDemandOn } from './machine/onDemand.ts';
import { MachineList } from './machine/MachineList.ts';
import { OUTSIDE } from './network/path/Fabric.ts';
import { wireUs } from './network/path/wireUs.ts';
import { controlPlaneMachine, machinesOrDefaults, workerMachine } from './api/machines.ts';
import type { SchedulerActor } from './scheduler/SchedulerActor.ts';
import { readConfiguration } from './scheduler/config/readConfiguration.ts';
import type { Actor, StopKind } from './sim/Actor.ts';
import type { Keyframe } from './sim/Simulation.ts';
import { Simulation } from './sim/Simulation.ts';
import type { Steps } from './sim/Steps.ts';
import { SECOND } from './sim/time.ts';
import { beginTerminalTask, beginTraffic, trafficError } from './operations/traffic.ts';
import { beginLoad, endlessLoads, loadError } from './operations/endlessLoad.ts';
import { outsideIP } from './operations/outsideHosts.ts';
import { LOCAL_PATH_PROCESS, LocalPathActor } from './addons/localpath/LocalPathActor.ts';
import { NETWORK_PATH } from './api/networkPath.ts';
import { proxyModeError } from './operations/ProxySwitch.ts';
import { bringsEtcd, fileError, writeFile } from './operations/machineFiles.ts';
import { runUntilBooted } from './operations/runUntilBooted.ts';
import { newWorker, newWorkerError } from './operations/newWorker.ts';
import { resizeMachine, sizeError } from './operations/resizeMachine.ts';
import { changePodNetwork, podNetworkError } from './operations/podNetwork.ts';
import { clearRules, clearRulesError } from './operations/clearRules.ts';
import { describeImage, describeImageError } from './operations/describeImage.ts';
import type { Translation } from './operations/replay/translateCommand.ts';
import { translateCommand } from './operations/replay/translateCommand.ts';

/** A config that also accepts a number of default machines in place of each list. */
export interface ClusterSize extends Omit<ClusterConfig, 'controlPlanes' | 'workers' | 'addons'> {
  readonly controlPlanes: number | readonly MachineConfig[];
  readonly workers: number | readonly MachineConfig[];
  /** When absent, the cluster starts without add-ons. */
  readonly addons?: boolean;
  /** Adds the machines of a preset, which `openPreset` then fills. */
  readonly preset?: Preset;
}

/** An immutable snapshot of a cluster: its processes and its machines. */
export interface ClusterKeyframe {
  readonly sim: Keyframe;
  /** Workers added while it ran, in their order. */
  readonly added: readonly MachineConfig[];
  /** Workers that were removed permanently. */
  readonly removed: readonly string[];
}

/** The range of all Pod addresses, one /24 per node: kubeadm's --pod-network-cidr, or a wider one. */
const POD_CIDR = '10.244.0.0/16';
const WIDE_POD_CIDR = '10.128.0.0/9';

/** Number of machines from which the wider range is used, leaving room to add some. */
const WIDE = 200;

/** A Kubernetes cluster. Its components have a fixed order, so that another of the same config can load its keyframes. */
export class Cluster {
  readonly config: ClusterConfig;
  readonly sim: Simulation;
  /** These four lists have an entry for each machine that is or was a control-plane node. */
  readonly etcds: readonly EtcdActor[];
  readonly apiServers: readonly ApiServerActor[];
  readonly controllerManagers: readonly ControllerManager[];
  readonly schedulers: readonly SchedulerActor[];
  /** The provider of load balancers; undefined without add-ons. */
  readonly cloud: CloudActor | undefined;
  /** The network between the machines. */
  readonly fabric: ClusterFabric;
  /** The kernel that sends packets from outside. */
  readonly outside: KernelActor;
  /** Results of client programs that commands started. */
  readonly traffic: Traffic;
  readonly kubectl: KubectlActor;
  readonly kubeadm: KubeadmRuns;
  readonly planes: ControlPlanes;
  readonly #machines = new MachineList();
  #removed: readonly string[] = [];
  readonly #context: MachineContext;
  readonly #manifests: readonly Manifest[];
  /** Numbers of the processes and machines of the configuration. */
  readonly #actors: number;
  readonly #configured: number;

  constructor(size: ClusterSize) {
    const controlPlanes = machinesOrDefaults(size.controlPlanes, controlPlaneMachine);
    const workers = machinesOrDefaults(size.workers, workerMachine);
    const addons = size.addons ?? false;
    const { seed, epoch, preset, prepared, kubeProxy, version = KUBERNETES_VERSION } = size;
    const given = Object.entries({ epoch, preset, prepared, kubeProxy, version });
    const optional = Object.fromEntries(given.filter(([, value]) => value !== undefined));
    this.config = { seed, controlPlanes, workers, addons, ...optional };
    const others = prepared ?? machinesOrDefaults(preset?.nodes ?? 0, workerMachine);
    const machines = [...controlPlanes, ...workers, ...others];
    this.#configured = machines.length;
    const wide = preset !== undefined || machines.length > WIDE;
    const podCIDR = wide ? WIDE_POD_CIDR : POD_CIDR;
    this.sim = new Simulation(seed, epoch);
    const flags = { clusterCIDR: podCIDR, endpointBatchUs: preset ? SECOND : 0 };
    const planes = (this.planes = new ControlPlanes(this.sim, this.config, flags));
    // Without a control plane the first machine has a stopped one, so that the lists are not empty.
    for (const m of machines.slice(0, controlPlanes.length || 1)) planes.add(m);
    this.etcds = planes.etcds;
    this.apiServers = planes.apiServers;
    this.controllerManagers = planes.managers;
    this.schedulers = planes.schedulers;
    this.kubeadm = new KubeadmRuns(this, planes);
    this.fabric = new ClusterFabric({
      podNetwork: () => this.kubeadm.podCIDR || podCIDR,
      backend: () => this.outside.kernel.state.backend ?? 'routes',
      machines: () =>
        this.#machines.all.filter((m) => !this.#removed.includes(m.config.name)).map(netMachineOf),
      wire: (from, to) => wireUs(this.sim.network.link(from, to), this.sim.prng),
      gateway: (p) => this.cloud?.balancers.machineFor(p),
    });
    this.#context = {
      sim: this.sim,
      cluster: this.config,
      fabric: this.fabric,
      kubeadm: this.kubeadm,
      servers: () => this.readyServers(),
      objects: objectsForStandIns(this.etcds),
      proxyModels: new ProxyModels(),
      agentModels: new ProxyModels(agentPortsOf),
      policyModels: new PolicyModels(),
    };
    for (const m of machines) this.#construct(m);
    this.outside = new KernelActor(this.sim, OUTSIDE, this.fabric, () => undefined);
    this.outside.loads.hosts = (host) => outsideIP(this, host);
    this.outside.loads.objects = () => this.etcds[0] && newestProcess(this.etcds).etcd.state;
    this.traffic = new Traffic(this.outside);
    this.#manifests = addons && controlPlanes.length > 0 ? bootManifests(this.config, podCIDR) : [];
    this.kubectl = new KubectlActor(this.sim, () => this.readyServers(), this.#manifests);
    this.cloud = addons ? new CloudActor(this.sim, () => this.readyServers()) : undefined;
    this.#actors = this.sim.actors.length;
    if (addons) this.#constructProvisioner();
  }

  /** All machines ever added, in order, including those in `removed`. */
  get machines(): readonly Machine['config'][] {
    return this.#machines.column('config');
  }

  get kubelets(): readonly Machine['kubelet'][] {
    return this.#machines.column('kubelet');
  }

  get runtimes(): readonly Machine['runtime'][] {
    return this.#machines.column('runtime');
  }

  get kernels(): readonly Machine['kernel'][] {
    return this.#machines.column('kernel');
  }

  get proxies(): readonly Machine['proxy'][] {
    return this.#machines.column('proxy');
  }

  get dns(): readonly Machine['dns'][] {
    return this.#machines.column('dns');
  }

  get agents(): readonly Machine['agent'][] {
    return this.#machines.column('agent');
  }

  /** Names of machines that were removed permanently. */
  get removed(): readonly string[] {
    return this.#removed;
  }

  /** Returns the machines that were not removed, running or not. */
  present(): readonly MachineConfig[] {
    if (this.#removed.length === 0) return this.machines;
    return this.machines.filter((m) => !this.#removed.includes(m.name));
  }

  /** Whether kubeadm has made a machine a control-plane node, before the boot or later. */
  isControlPlane(machine: string): boolean {
    return this.kubeadm.roleOf(machine) === 'control-plane';
  }

  /** Returns the present control-plane nodes, in the order of `etcds`. */
  controlPlaneMachines(): readonly MachineConfig[] {
    const current = this.etcds.filter((e) => this.isControlPlane(e.machine));
    return current.map((e) => this.#machines.named(e.machine)!.config);
  }

  /** Returns the objects in a range of keys, as the newest member of etcd has them. */
  stored(from: string, to: string): readonly unknown[] {
    const found: unknown[] = [];
    const { etcd } = newestProcess(this.etcds);
    etcd.state.kvs.range(from, to, (kv) => void found.push(kv.value));
    return found;
  }

  /** Returns the API servers with a filled watch cache: the backends of the cluster's address. */
  readyServers(): readonly Actor[] {
    const all = this.apiServers;
    return all.every((s) => s.isBackend) ? all : all.filter((s) => s.isBackend);
  }

  /**
   * Starts every process, except those of machines that join later, and runs until the cluster
   * serves. Throws when it does not.
   */
  boot(later: readonly string[] = []): void {
    const skipped = new Set(later);
    startProcesses(this.sim.actors.filter((a) => !skipped.has(a.machine) && !this.isDormant(a)));
    if (this.config.controlPlanes.length === 0) return this.sim.runUntil(this.sim.now + SECOND);
    runUntilBooted(this, this.#manifests);
  }

  /** Whether a process exists only as a record: an ended kubeadm, or a control plane on another kind of machine. */
  isDormant(a: Actor): boolean {
    if (a === this.kubeadm.on(a.machine)) return !a.up;
    return !this.isControlPlane(a.machine) && this.planes.on(a.machine).includes(a);
  }

  /** Returns why a command is invalid, or undefined. */
  refusal(c: ClusterCommand): string | undefined {
    switch (c.do) {
      case 'fault':
        return faultError(this, c.fault);
      case 'configureScheduler':
        return readConfiguration(c.configuration).mistakes.join('\n') || undefined;
      case 'writeFile':
        return fileError(this.sim, c);
      case 'break':
      case 'reloadUnits':
        return systemdOf(this.sim, c.machine) ? undefined : `no machine ${c.machine}`;
      case 'traffic':
        return trafficError(this, c);
      case 'load':
        return loadError(this, c);
      case 'addWorker':
        return newWorkerError(this, c);
      case 'resizeMachine':
        return this.actorsOn(c.machine).length > 0 ? sizeError(c) : `no machine ${c.machine}`;
      case 'describeImage':
        return describeImageError(this.kubectl, c);
      case 'kubeadm':
        return this.kubeadm.refusal(c);
      case 'removeWorker': {
        if (this.isControlPlane(c.machine))
          return `${c.machine} is a control-plane machine: run "kubeadm reset" on it first`;
        return this.present().some((m) => m.name === c.machine)
          ? undefined
          : `no machine ${c.machine}`;
      }
      case 'proxyMode':
        return proxyModeError(this, c);
      case 'clearRules':
        return clearRulesError(this.fabric, c);
      case 'podNetwork':
      case 'tunnelPort':
        return podNetworkError(this.fabric, c);
      default:
        return undefined;
    }
  }

  /** Adapts a command that another revision of the engine recorded to the objects of this cluster. */
  translate(recorded: RecordedCommand, translation: Translation): ClusterCommand {
    return translateCommand(this, recorded, translation);
  }

  /** Runs a command that `refusal` accepts. Returns its root, which is also a request's ticket. */
  command(c: ClusterCommand): number {
    const root = this.sim.command();
    switch (c.do) {
      case 'request':
        this.#request(c, root);
        break;
      case 'open':
        this.#open(c.request, root);
        break;
      case 'cancel':
        this.kubectl.cancel(c.ticket);
        break;
      case 'compact':
        this.#compact();
        break;
      case 'resume':
        this.#resume(c);
        break;
      case 'fault':
        applyFault(this, c.fault);
        break;
      case 'configureScheduler':
        this.#configureSchedulers(c.configuration);
        break;
      case 'writeFile':
        this.#writeFile(c);
        break;
      case 'reloadUnits':
        systemdOf(this.sim, c.machine)!.reload();
        break;
      case 'traffic':
        beginTraffic(this, c, root);
        break;
      case 'load':
        beginLoad(this, c);
        break;
      case 'stopLoad':
        endlessLoads(this)?.stopEndless();
        break;
      case 'kubeadm':
        this.kubeadm.take(c);
        break;
      case 'break':
        noteBreak(this.sim, c);
        break;
      case 'addWorker':
        this.#add(newWorker(this, c));
        break;
      case 'resizeMachine':
        resizeMachine(this.#machines.named(c.machine)!, c);
        break;
      case 'describeImage':
        describeImage(this.kubectl, this.runtimes, c);
        break;
      case 'removeWorker':
        this.#remove(c.machine, root);
        break;
      case 'podNetwork':
      case 'tunnelPort':
        changePodNetwork(this.outside, c);
        break;
      case 'clearRules':
        clearRules(this.#machines.named(c.machine)!);
        break;
      case 'proxyMode':
        this.kubectl.proxySwitch.submit(c, root);
    }
    this.sim.endCommand();
    return root;
  }

  #configureSchedulers(file: unknown): void {
    const { configuration } = readConfiguration(file);
    if (configuration) for (const s of this.schedulers) s.scheduler.configure(configuration);
  }

  #writeFile(c: Extract<ClusterCommand, { do: 'writeFile' }>): void {
    if (bringsEtcd(this.sim, c) && !this.config.preset)
      this.planes.add(this.#machines.named(c.machine)!.config);
    writeFile(this.sim, c);
  }

  #request(c: RequestCommand, root: number): void {
    if (c.background) this.sim.endCommand();
    if (c.path === NETWORK_PATH) beginTerminalTask(this, c.body, root);
    else if (c.path === KUBEADM_PATH) this.kubeadm.submit(c.body as KubeadmRequest, root);
    else this.kubectl.submit(clientRequestOf(c), root);
  }

  #open(request: RequestCommand, root: number): void {
    if (request.background) this.sim.endCommand();
    this.kubectl.open(clientRequestOf(request), root);
  }

  #compact(): void {
    this.sim.endCommand();
    this.sim.trace.dropBodies();
    for (const server of this.apiServers) server.after(0, 'apiserver.compact', undefined);
  }

  #resume({ root, server, call }: Extract<ClusterCommand, { do: 'resume' }>): void {
    this.sim.because(root, root);
    this.apiServers[server]?.after(0, 'apiserver.resume', call as Steps['apiserver.resume']);
  }

  /** Returns a complete keyframe that can be used outside of this cluster. */
  save(): ClusterKeyframe {
    return this.#saved(this.sim.save());
  }

  /** Returns a lazy keyframe, completed as later steps and commands change the cluster. */
  keyframe(): ClusterKeyframe {
    return this.#saved(this.sim.keyframe());
  }

  #saved(sim: Keyframe): ClusterKeyframe {
    const added = this.machines.slice(this.#configured);
    return { sim, added, removed: this.#removed };
  }

  /**
   * Loads a keyframe of this config: constructs its machines and drops later ones. Returns the
   * processes with parts that the keyframe lacks.
   */
  load(k: ClusterKeyframe): readonly Actor[] {
    this.kubectl.prepareLoad();
    this.sim.truncate(this.#actors);
    this.#machines.truncate(this.#configured);
    this.fabric.forget();
    this.planes.truncate(this.config.controlPlanes.length || 1);
    this.kubeadm.clear();
    const { actors } = k.sim;
    for (let n = -1; n < this.sim.actors.length && this.sim.actors.length < actors.length;) {
      n = this.sim.actors.length;
      this.#constructLater(actors[n]!.name, k.added);
    }
    this.#removed = k.removed;
    this.fabric.forget();
    const outdated = this.sim.load(k.sim);
    if (!this.cloud || this.sim.find(LOCAL_PATH_PROCESS)) return outdated;
    // In the first release the provisioner was a part of the cloud's process.
    this.sim.start(this.#constructProvisioner());
    return [...outdated, this.cloud];
  }

  /** Constructs what came to exist after the boot, by the name of its first process. */
  #constructLater(name: string, added: readonly MachineConfig[]): void {
    const [machine = '', program] = name.split('/');
    if (name === LOCAL_PATH_PROCESS) this.#constructProvisioner();
    else if (program === 'kubeadm') this.kubeadm.add(machine);
    else if (ON_DEMAND.includes(program!))
      this.#machines.named(machine)!.runtime.processOf(program!);
    else if (program === 'etcd') this.planes.add(this.#machines.named(machine)!.config);
    else for (const m of added) if (m.name === machine) this.#construct(m);
  }

  #constructProvisioner(): Actor {
    return new LocalPathActor(this.sim, () => this.readyServers());
  }

  /** Stops everything on a machine, or starts it again. */
  stopMachine(machine: string, how: StopKind): void {
    for (const a of this.actorsOn(machine)) stopProcess(a, how);
  }

  startMachine(machine: string): void {
    startProcesses(this.actorsOn(machine));
  }

  #construct(machine: MachineConfig): void {
    this.#machines.add(createMachine(machine, this.#context));
    this.fabric.forget();
  }

  #add(machine: MachineConfig): void {
    this.#construct(machine);
    this.startMachine(machine.name);
    const kubelet = this.kubelets.at(-1)!;
    this.sim.note(kubelet, { kind: 'work', verb: 'MachineAdded', object: machine.name });
  }

  #remove(machine: string, root: number): void {
    const kubelet = this.sim.find(`${machine}/kubelet`)!;
    this.sim.note(kubelet, { kind: 'work', verb: 'MachineRemoved', object: machine });
    this.stopMachine(machine, 'power');
    this.#removed = [...this.#removed, machine];
    this.fabric.forget();
    this.kubectl.submit({ method: 'DELETE', path: `/api/v1/nodes/${machine}` }, root);
  }

  /** Returns the processes of one of `machines`; none when it was removed. */
  actorsOn(machine: string): readonly Actor[] {
    if (this.#removed.includes(machine)) return [];
    const own = [
      ...(this.#machines.named(machine)?.actors ?? []),
      ...onDemandOn(this.sim, machine),
    ];
    const plane = this.planes
      .on(machine)
      .filter((a) => a.incarnation > 0 || this.isControlPlane(machine));
    return plane.length > 0 ? [...plane, ...own] : own;
  }
}
