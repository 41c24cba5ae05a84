import type { Cni } from '../network/cni/Cni.ts';
import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { StepName, Steps, StepsOf } from '../sim/Steps.ts';
import type {
  CriAnswer,
  CriAsked,
  CriCall,
  MissingFeature,
  NewContainer,
  Projection,
  RunningPull,
  SandboxCall,
} from './Cri.ts';
import { assumeProbe } from './assumedProbes.ts';
import { optionsOf } from './fakes.ts';
import type { CommandResult } from './programs/Program.ts';
import type { Waiting } from './Waiting.ts';
import { Listeners } from './Listeners.ts';
import type { FailuresState } from './ProgramFailures.ts';
import { ProgramFailures } from './ProgramFailures.ts';
import { Processes } from './Processes.ts';
import type { ContainerExit, RuntimeContainer, RuntimePod, Sandbox } from './RuntimePod.ts';
import { CriSocket } from './CriSocket.ts';
import { afterPowerLoss, NO_POD } from './RuntimePod.ts';
import type { Answer as ApiAnswer } from '../client/ApiClient.ts';
import type { Finished } from '../network/client/NetClients.ts';
import type { FileNode } from '../shell/FileSystem.ts';
import { fullImageName } from './images/imageName.ts';
import { imageOf } from './images/imageOf.ts';
import type { Server, Written } from './programs/Program.ts';
import { AREA } from './files/Disk.ts';
import type { FileSources } from './files/MachineFiles.ts';
import { MachineFiles } from './files/MachineFiles.ts';
import { writtenLines } from './containerLog.ts';
import type { PodRequest, Resolving } from './Programs.ts';
import { isSystemImage, Programs } from './Programs.ts';
import { callDuration, removesNetwork } from './callDuration.ts';
import type { MetricsCall } from '../api/Request.ts';
import type { Cgroups, MachineSize } from './usage/Cgroups.ts';
import { createCgroups } from './usage/Cgroups.ts';
import { newUsageState } from './usage/UsageState.ts';
import type { Scrapes } from './usage/MetricsServer.ts';
import { MetricsServer } from './usage/MetricsServer.ts';
import type { NodeStats } from './usage/nodeStats.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { CachedImage } from './docker/DockerState.ts';
import type { DockerAsked } from './docker/dockerd.ts';
import { finishPull, pullBytes } from './docker/nodeCache.ts';
import { serveDocker } from './docker/dockerd.ts';
import { DOCKER_UID, NO_DOCKER } from './docker/DockerState.ts';
import { systemFiles } from './systemFiles.ts';
import { onHostAnswer } from './hostConnection.ts';
import { createError } from './start/createError.ts';
import { CREATE_FAILED } from './start/runcErrors.ts';
import { sandboxError } from './start/sandboxError.ts';
import { hasCniConfig } from './hasCniConfig.ts';
import { StaticContainers } from './static/StaticContainers.ts';
import type { StaticPodRuns } from './static/StaticPodRun.ts';
import { createdContainer } from './start/createdContainer.ts';
import { withDescription } from './described/describedImages.ts';
import { planDescribedExit } from './described/describedExit.ts';
import { withDeclaredVolumes } from './start/withDeclaredVolumes.ts';

type Answer = Omit<CriAnswer, 'data'>;

/** The payload of `pleg.changed`, which notifies the kubelet of a change. */
interface PodChanged {
  readonly podUid: string;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'containerd', Containerd> {}
}

/**
 * The simulated container runtime of a machine. It outlives the kubelet's process, as containerd
 * does; containers end at power-off; images and dead containers stay on disk.
 */
export class Containerd implements Part {
  readonly state = {
    pods: new PMap<string, RuntimePod>(),
    /** Specs of running and created containers, by id. */
    specs: new PMap<string, NewContainer>(),
    /** Pod of a container. */
    owners: new PMap<string, string>(),
    /** Full names, with sizes. */
    images: new PMap<string, number>(),
    /** Those of `images` that came from `docker`. A pulled one also has its digest as a name. */
    builtImages: {} as Readonly<Record<string, CachedImage>>,
    docker: NO_DOCKER,
    /** Failures that annotations limit to a number of times. */
    tries: new PMap<string, number>(),
    /** Pulls in progress, by uid of the requesting Pod. */
    pulls: new PMap<string, RunningPull>(),
    /** The remaining amount of each scarce resource: `memory` → `40Mi`. */
    available: new PMap<string, string>(),
    /** Written files of the machine, its volumes and its containers; see `Disk`. */
    disk: new PMap<string, FileNode | null>(),
    /** The running programs of images, by container. */
    servers: new PMap<string, readonly Server[]>(),
    ...newUsageState(),
    /** Samples of metrics-server, by container and node. */
    scrapes: new PMap<string, Scrapes>(),
    failures: {} as FailuresState,
    staticPods: null as StaticPodRuns,
  };
  readonly handlers = {
    cri: (a: CriAsked) => this.begin(a),
    docker: (a: DockerAsked) => serveDocker(this.#actor, this, a),
    hostAnswered: (d: Finished<CriAsked>) => onHostAnswer(this.#actor, this, d),
    project: (p: Projection) => this.files.project(p.id, p.volume, p.files),
    removeHostPath: (path: string) => this.files.disk.removeAll(AREA.host + path),
    removeVolume: (handle: string) => this.files.removeRemote(handle),
    resizeVolume: (size: { source: string; sizeBytes: number }) => this.files.resize(size),
    upstream: (d: Finished<Waiting>) => this.listeners.onUpstream(d),
    dialled: (d: Finished<Waiting>) => this.listeners.onDialled(d),
    ran: (d: { waiting: Waiting; ran: CommandResult }) =>
      this.listeners.resume(d.waiting, { ran: d.ran }),
    resolved: (d: Finished<Resolving>) => this.programs.onResolved(d),
    apiResponse: (a: ApiAnswer<PodRequest>) => this.programs.onApiResponse(a),
    balance: () => this.cgroups.balance(),
    worked: (id: string) => this.cgroups.work.wake(id),
    overflowed: (d: { waiting: Waiting; tookUs: number }) =>
      this.listeners.afterWork(d.waiting, d.tookUs),
    probeTimeout: (d: { key: string; at: number }) => this.cgroups.work.timeOut(d.key, d.at),
    grown: (id: string) => this.oomKill(this.cgroups.checkGrowth(id)),
    scrape: (id: string) => this.#metricsServer().scrape(id),
    scraped: (d: { id: string; stats: NodeStats }) => this.#metricsServer().store(d.id, d.stats),
    metrics: (call: MetricsCall) => this.#metricsServer().respond(call),
    finish: (a: CriAsked) => this.answer(a, this.execute(a.request)),
    /** Makes a resource scarce; an empty `available` ends the shortage. */
    starve: (d: { resource: string; available: string }) => this.#starve(d.resource, d.available),
    reap: (program: string) => this.statics.reap(program),
    /** Terminates a container from outside. */
    exit: (d: ContainerExit) => this.processes.exit(d),
  };
  /** A sandbox takes up to this much longer, so that Pods do not start in lockstep. */
  spreadUs = SECOND;
  /** The time to stop a sandbox and remove its network. Until then the Pod refuses connections. */
  teardownUs = 200 * MS;
  readonly processes: Processes;
  readonly listeners: Listeners;
  readonly programs: Programs;
  readonly files: MachineFiles;
  readonly socket: CriSocket;
  readonly failures: ProgramFailures;
  readonly statics: StaticContainers;
  readonly #actor: Actor;
  /** Derived: containers by id. */
  readonly #byId = new Map<string, RuntimeContainer>();

  readonly #cni: Cni;
  /** Derived: a version of the disk that has the plugin's configuration. */
  #cniConfigAt = -1;
  readonly #size: MachineSize;
  #cgroups: Cgroups | undefined;

  constructor(actor: Actor, cni: Cni, size: MachineSize, sources: FileSources) {
    this.#size = size;
    this.#actor = actor;
    this.#cni = cni;
    this.socket = new CriSocket(actor);
    this.failures = new ProgramFailures(actor, this.state);
    this.statics = new StaticContainers(actor, this);
    this.processes = new Processes(actor, this);
    this.programs = new Programs(actor, this);
    this.listeners = new Listeners(actor, this, this.programs);
    const { disk: entries, specs } = this.state;
    const onChange = (id: string): void => this.processes.filesChanged(id);
    const system = (path: string) => systemFiles(this, size.name, path);
    this.files = new MachineFiles(actor, { ...sources, entries, specs, onChange, system });
  }

  /** Is constructed at its first use, because a cluster boots without its code. */
  get cgroups(): Cgroups {
    return (this.#cgroups ??= createCgroups(this.#actor, this, this.#size));
  }

  #metricsServer(): MetricsServer {
    return new MetricsServer(this.#actor, this);
  }

  /** Ends containers as the kernel's OOM killer does. */
  oomKill(ids: readonly string[]): void {
    for (const id of ids) this.processes.end(id, 137, 'OOMKilled', '');
  }

  usageChanged(): void {
    this.#sendToKubelet('eviction.changed', undefined);
  }

  /** CRI Status, NetworkReady. */
  get networkReady(): boolean {
    const { version } = this.state.disk;
    if (this.#cniConfigAt !== version && hasCniConfig(this.files.host)) this.#cniConfigAt = version;
    return this.#cni.ready && this.#cniConfigAt === version;
  }

  /** Puts images on the disk before the machine starts. */
  preload(names: readonly string[]): void {
    for (const name of names) this.state.images.set(name, imageOf(name).sizeBytes);
  }

  rebuild(): void {
    this.#byId.clear();
    this.state.pods.forEach((p) => this.#index(p));
  }

  #index(pod: RuntimePod): void {
    for (const c of pod.containers) this.#byId.set(c.id, c);
  }

  onStart(): void {
    if (this.state.cgroups.size > 0) this.cgroups.onRestart();
    for (const id of this.state.servers.keys()) {
      if (this.programs.modelOf(id) === 'metrics-server') this.#metricsServer().scrape(id);
    }
  }

  onStop(how: StopKind): void {
    this.state.pulls.clear();
    if (how !== 'power') return;
    for (const map of [this.state.servers, this.state.cpuQueues, this.state.cpuTasks]) map.clear();
    for (const p of this.state.pods.values()) {
      const pod = afterPowerLoss(p, this.#actor.now);
      this.state.pods.set(p.uid, pod);
      this.#index(pod);
    }
  }

  /** Returns the runtime's record of a Pod. */
  pod(uid: string): RuntimePod {
    return this.state.pods.get(uid) ?? NO_POD;
  }

  /** Containers of a Pod, newest first. */
  containersOf(uid: string): readonly RuntimeContainer[] {
    return this.pod(uid).containers;
  }

  /** Returns a container by its id. */
  container(id: string): RuntimeContainer | undefined {
    return this.#byId.get(id);
  }

  /** Updates a container and notifies the kubelet that its Pod changed. */
  change(id: string, change: Partial<RuntimeContainer>): void {
    const uid = this.state.owners.get(id);
    if (uid === undefined) return;
    const was = this.container(id);
    if (was?.state === 'running' && change.exitCode !== undefined) {
      const object = `pods/${this.pod(uid).key}`;
      const exit = { verb: 'Exited', object, num: change.exitCode, body: was.name };
      this.#actor.sim.note(this.#actor, { kind: 'work', ...exit });
    }
    const pod = this.pod(uid);
    if (change.state === 'exited') this.programs.release(id);
    const containers = pod.containers.map((c) => (c.id === id ? { ...c, ...change } : c));
    this.#setPod({ ...pod, containers });
    if (was?.state !== 'running') return;
    if (change.resources) this.oomKill(this.cgroups.onResize(was));
    else if (change.state === 'exited' && this.state.cgroups.has(id)) this.cgroups.onExit(id);
  }

  /** Records a NotModelled event for a container. */
  notModelled(id: string, feature: string): void {
    const { podUid = '', name = '' } = this.container(id) ?? {};
    this.#sendToKubelet('kubelet.notModelled', { podUid, name, feature } satisfies MissingFeature);
  }

  write(id: string, written: Written): void {
    const { stdout, stderr, notModelled, rejection } = written;
    if (rejection) this.processes.reasons.rejectLogin(id, rejection);
    if (stdout || stderr) this.processes.log(id, writtenLines(written));
    if (notModelled) this.notModelled(id, notModelled);
  }

  #sendToKubelet<K extends StepName>(what: K, data: Steps[K]): void {
    const kubelet = this.#actor.sim.find(`${this.#actor.machine}/kubelet`);
    if (kubelet?.up) this.#actor.send(kubelet, what, data);
  }

  #setPod(pod: RuntimePod): void {
    this.state.pods.set(pod.uid, pod);
    this.#index(pod);
    this.#notifyPleg(pod.uid);
  }

  #starve(resource: string, available: string): void {
    if (available === '') this.state.available.delete(resource);
    else this.state.available.set(resource, available);
    this.usageChanged();
  }

  #notifyPleg(podUid: string): void {
    if (podUid.startsWith(DOCKER_UID)) return;
    this.#sendToKubelet('pleg.changed', { podUid } satisfies PodChanged);
  }

  /** Starts a CRI call. */
  begin(a: CriAsked): void {
    const r = a.request;
    if (r.call === 'stopContainer' && r.graceUs > 0) this.programs.onContainerStop(r.id);
    const assumed = r.call === 'exec' && assumeProbe(this, r);
    if (assumed) this.answer(a, assumed);
    else if (r.call === 'exec') this.processes.exec(a, r);
    else if (r.call === 'connect') this.listeners.connect(a, r);
    else if (r.call === 'stopContainer') this.processes.stop(a, r);
    else if (removesNetwork(r, this)) this.#actor.after(this.teardownUs, 'containerd.finish', a);
    else {
      const us = callDuration(r, 'id' in r ? this.state.specs.get(r.id) : undefined, this.spreadUs);
      if (r.call === 'pullImage') {
        const from = this.#actor.now;
        const bytes = pullBytes(this.#actor, r);
        this.state.pulls.set(r.podUid, { image: r.image, from, until: from + us, bytes });
      }
      this.#actor.after(us, 'containerd.finish', a);
    }
  }

  /** Sends the response to a CRI call. */
  answer(a: CriAsked, answer: Answer): void {
    const client = this.#actor.sim.actor(a.client);
    this.#actor.send(client, a.then, { ...answer, data: a.data as never });
  }

  /** Applies a CRI call whose duration has passed. */
  execute(r: CriCall): Answer {
    switch (r.call) {
      case 'runPodSandbox':
        return this.#sandbox(r);
      case 'updateRuntimeConfig':
        this.#cni.fillTemplate(r.podCIDR);
        return {};
      case 'stopPodSandbox':
        this.#stopSandbox(r.podUid);
        return {};
      case 'removePod':
        this.#removePod(r.podUid);
        return {};
      case 'pullImage':
        return this.#pull(r);
      case 'createContainer':
        return this.#create(withDescription(this.#actor.sim, r.container));
      case 'startContainer':
        return this.#start(r.id);
      case 'removeContainer':
        this.#remove(r.id);
        return {};
      case 'updatePodResources':
        this.#setPod({ ...this.pod(r.podUid), cgroup: r.cgroup });
        this.cgroups.onPodResize(r.podUid, r.podLimits);
        return {};
      case 'updateResources':
        this.change(r.id, { resources: r.resources });
        return {};
      default:
        return {};
    }
  }

  /** Counts an attempt and returns whether a failure limited to N times still applies. */
  #failsAgain(key: string, times: string | undefined): boolean {
    const n = (this.state.tries.get(key) ?? 0) + 1;
    this.state.tries.set(key, n);
    return times === undefined || n <= Number(times);
  }

  #sandbox(r: SandboxCall): Answer {
    const fake = optionsOf(r.annotations['fake/sandbox'] ?? '');
    if (fake['fail'] !== undefined && this.#failsAgain(`sandbox/${r.podUid}`, fake['times'])) {
      return { error: fake['fail'], errorCode: 'Unknown' };
    }
    const old = this.state.pods.get(r.podUid) ?? { ...NO_POD, uid: r.podUid, key: r.key };
    const id = this.#newId();
    const refusal = this.processes.reasons.attempt(r.podUid, '', sandboxError(id, r));
    if (refusal) return { error: refusal, errorCode: 'Unknown' };
    const net = r.hostNetwork ? { ip: '' } : this.#cni.add(r.podUid, r.ports);
    if ('error' in net) {
      const error = `failed to setup network for sandbox "${id}": ${net.error}`;
      return { error, errorCode: 'Unknown' };
    }
    const sandbox: Sandbox = {
      id,
      podUid: r.podUid,
      attempt: r.attempt,
      ready: true,
      ip: net.ip,
      createdAt: this.#actor.now,
    };
    const sandboxes = [sandbox, ...old.sandboxes.slice(0, 1)];
    this.#setPod({ ...old, sandboxes, ...(r.cgroup && { cgroup: r.cgroup }) });
    return { id: sandbox.id };
  }

  #newId(): string {
    return this.#actor.prng.hex(8);
  }

  #stopSandbox(uid: string): void {
    const pod = this.state.pods.get(uid);
    if (!pod) return;
    for (const c of pod.containers) if (c.state === 'running') this.processes.kill(c.id);
    const now = this.pod(uid);
    this.#release(now);
    this.#setPod({ ...now, sandboxes: now.sandboxes.map((s) => ({ ...s, ready: false })) });
  }

  /** Runs CNI DEL for all sandboxes of a Pod. */
  #release(pod: RuntimePod): void {
    for (const s of pod.sandboxes) if (s.ip !== '') this.#cni.remove(s.ip, pod.uid);
  }

  #removePod(uid: string): void {
    const pod = this.state.pods.get(uid);
    if (!pod) return;
    for (const c of pod.containers) this.#forget(c.id);
    this.files.disk.removeAll(AREA.pod + uid);
    this.#release(pod);
    this.failures.clear(pod.key);
    this.state.pods.delete(uid);
    this.#notifyPleg(uid);
  }

  #remove(id: string): void {
    const uid = this.state.owners.get(id);
    if (uid === undefined) return;
    this.processes.kill(id);
    this.#forget(id);
    const pod = this.pod(uid);
    this.#setPod({ ...pod, containers: pod.containers.filter((c) => c.id !== id) });
  }

  #forget(id: string): void {
    const c = this.container(id);
    if (c?.startedAt) this.cgroups.onRemove(c);
    this.#byId.delete(id);
    this.programs.release(id);
    this.files.disk.removeAll(AREA.layer + id);
    this.state.owners.delete(id);
    this.state.specs.delete(id);
    this.processes.forget(id);
  }

  #pull(r: Extract<CriCall, { call: 'pullImage' }>): Answer {
    this.state.pulls.delete(r.podUid);
    const full = fullImageName(r.image);
    const fake = optionsOf(r.annotations['fake/pull'] ?? '');
    if (fake['fail'] !== undefined && this.#failsAgain(`pull/${r.podUid}${full}`, fake['times'])) {
      const text = `failed to pull and unpack image "${full}": failed to resolve reference "${full}": failed to do request: Head "https://registry-1.docker.io/v2/": dial tcp: lookup registry-1.docker.io: i/o timeout`;
      return { error: fake['fail'] || text, errorCode: 'Unknown' };
    }
    return finishPull(this.#actor, this, r);
  }

  #create(given: NewContainer): Answer {
    const { volumes } = imageOf(given.image);
    const spec = volumes ? withDeclaredVolumes(given, volumes, this.files) : given;
    const pod = this.state.pods.get(spec.podUid);
    if (!pod) return { error: 'failed to find sandbox: not found', errorCode: 'NotFound' };
    const id = this.#newId();
    const refusal = createError(id, spec, this.files.disk);
    const error = this.processes.reasons.attempt(spec.podUid, spec.name, refusal);
    if (error) return { error, errorCode: 'Unknown' };
    this.files.prepare(id, spec);
    this.state.owners.set(id, spec.podUid);
    this.state.specs.set(id, spec);
    const container = createdContainer(id, spec, this.#actor.now);
    this.#setPod({ ...pod, containers: [container, ...pod.containers] });
    return { id };
  }

  #start(id: string): Answer {
    const c = this.container(id);
    const spec = this.state.specs.get(id);
    if (!c || !spec) return { error: 'container not found', errorCode: 'NotFound' };
    const { error, execError, failure } = this.processes.checkStart(id, spec);
    this.processes.reasons.endRun(id, failure);
    if (error !== undefined) {
      const message = CREATE_FAILED + error;
      const end = { exitCode: 128, reason: 'StartError', message, finishedAt: this.#actor.now };
      this.change(id, { state: 'exited', ...end });
      return { error: message, errorCode: 'Unknown' };
    }
    this.change(id, { state: 'running', startedAt: this.#actor.now });
    if (execError !== undefined) this.processes.failExec(id, execError);
    else if (!isSystemImage(imageOf(spec.image))) this.oomKill(this.cgroups.onStart(id));
    if (spec.description) planDescribedExit(this.#actor, this, id);
    if (this.container(id)?.state !== 'running') return {};
    this.processes.start(id, spec);
    this.programs.onContainerStart(id, spec);
    return {};
  }
}
