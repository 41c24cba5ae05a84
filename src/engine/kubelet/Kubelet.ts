import type { Node } from '../api/core/node/fields.ts';
import type { ContainerStatus } from '../api/core/pod/containerFields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import { isAssumption } from '../api/core/pod/standIn.ts';
import type { Answer, ApiClient } from '../client/ApiClient.ts';
import type { Informer } from '../client/Informer.ts';
import { allocatableOf } from './allocatable.ts';
import { keyOfObject } from '../client/Informer.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import { parseRfc3339 } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import type { OwnNode, Rejection } from './admission.ts';
import { rejectionOf } from './admission.ts';
import { lastAllocated } from './allocation.ts';
import { ContainerKiller } from './ContainerKiller.ts';
import { ContainerStarter } from './ContainerStarter.ts';
import { CriClient } from './CriClient.ts';
import { EvictionManager } from './EvictionManager.ts';
import { HookRunner } from './HookRunner.ts';
import { ImageManager } from './ImageManager.ts';
import type { MachineFacts } from './MachineFacts.ts';
import { initialLabels } from './MachineFacts.ts';
import { podWarnings } from './podWarnings.ts';
import { Pleg } from './Pleg.ts';
import { isTerminalPhase } from './podSpec.ts';
import { PodWorkers, rejectedStatus } from './PodWorkers.ts';
import type { ProbeType } from './Prober.ts';
import { Prober } from './Prober.ts';
import type { Reporter } from './Reporter.ts';
import { Resizer } from './Resizer.ts';
import type { Containerd } from '../runtime/Containerd.ts';
import { ServiceVariables } from './ServiceVariables.ts';
import { isFileMirror, isInertMirror, isStaticPod, uidOnNode } from '../api/core/pod/mirror.ts';
import { StatusManager } from './status/StatusManager.ts';
import { statusNamed } from './status/statusNamed.ts';
import { SyncPod } from './SyncPod.ts';
import { VolumeManager } from './VolumeManager.ts';
import type { CriAnswer, MissingFeature } from '../runtime/Cri.ts';
import type { PodRequest } from '../runtime/Programs.ts';
import { DOCKER_UID } from '../runtime/docker/DockerState.ts';
import { SandboxCreator } from './SandboxCreator.ts';
import { podDiffersBeyondStatus, readinessLags } from './podChanges.ts';
import type { Misfit } from './misfitsAmong.ts';
import { misfitsAmong } from './misfitsAmong.ts';
import { isDescribedBy } from '../runtime/described/describedImages.ts';

/** Interval of the housekeeping, which removes the remains of Pods. */
const HOUSEKEEPING_US = 2 * SECOND;

/** Upstream reads its Pods this long after it starts, when it has usually reported its size. */
const FIRST_PODS_US = SECOND;

/** Dependencies of a kubelet. */
interface KubeletParts {
  readonly api: ApiClient;
  readonly pods: Informer<Pod>;
  readonly node: Informer<Node>;
  readonly reporter: Reporter;
  readonly runtime: () => Containerd;
  readonly facts: MachineFacts;
  /** Returns the static Pods of users. */
  readonly filePods: () => readonly Pod[];
  readonly setPressure: (memory: boolean, disk: boolean) => void;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'kubelet', Kubelet> {}
}

/**
 * The kubelet's sync loop: dispatches updates from the API server, the PLEG and the probes to the
 * pod workers.
 * Models: pkg/kubelet/kubelet.go syncLoopIteration and the Handle… functions
 */
export class Kubelet implements Part {
  readonly state = {
    /** Pods whose API object is gone. */
    gone: new PMap<string, true>(),
  };
  readonly handlers = {
    deadline: (uid: string) => this.#deadline(uid),
    cleanup: (uid: string) => this.#cleanup(uid),
    cleaned: (a: CriAnswer<string>) => this.#restartReturned(a.data),
    endOrphans: () => this.#endOrphans(),
    rejectRunning: (misfit: Misfit) => this.#rejectRunning(misfit),
    removed: (_: CriAnswer) => undefined,
    orphanStopped: (a: { data: string }) => this.#removeOrphan(a.data),
    notModelled: (d: MissingFeature) => this.#notModelled(d),
    imageDescribed: (image: string) => this.#retryImage(image),
    podRequest: (d: PodRequest) => this.#podRequest(d),
    podResponse: (a: Answer<PodRequest>) => this.#cri.send('containerd.apiResponse', a),
  };
  readonly prober: Prober;
  readonly status: StatusManager;
  readonly workers: PodWorkers;
  readonly #actor: Actor;
  readonly #pods: Informer<Pod>;
  readonly #node: Informer<Node>;
  readonly #facts: MachineFacts;
  readonly #filePods: () => readonly Pod[];
  readonly #runtime: () => Containerd;
  readonly #api: ApiClient;
  readonly #cri: CriClient;
  readonly #reporter: Reporter;
  readonly images: ImageManager;
  readonly volumes: VolumeManager;
  readonly #starter: ContainerStarter;
  readonly #resizer: Resizer;
  readonly #sync: SyncPod;
  readonly #eviction: EvictionManager;

  constructor(
    actor: Actor,
    { api, pods, node, reporter, runtime, facts, filePods, setPressure }: KubeletParts,
  ) {
    this.#actor = actor;
    this.#api = api;
    this.#pods = pods;
    this.#node = node;
    this.#facts = facts;
    this.#filePods = filePods;
    this.#runtime = runtime;
    this.#reporter = reporter;
    const cri = (this.#cri = new CriClient(actor));
    const pleg = new Pleg(actor, runtime);
    this.workers = new PodWorkers(actor, pleg);
    this.status = new StatusManager(actor, api, {
      podOf: (uid) => this.#objectOf(uid),
      mayRun: (uid) => this.workers.mayRun(uid),
    });
    this.prober = new Prober(actor, cri, reporter, {
      statusOf: (uid) => this.status.get(uid),
      inputs: () => [this.status.state.said, this.#pods.state.store],
      podOf: (uid) => this.podOf(uid),
      runtime,
      onResult: (type, uid, id, result) => this.#onProbe(type, uid, id, result),
    });
    const hooks = new HookRunner(actor, cri, reporter);
    const killer = new ContainerKiller(actor, cri, reporter, hooks);
    const images = (this.images = new ImageManager(actor, cri, reporter, runtime));
    const volumes = (this.volumes = new VolumeManager(actor, {
      api,
      node,
      cri,
      reporter,
      facts,
      runtime,
    }));
    const services = new ServiceVariables(actor, api);
    const parts = { api, cri, reporter, images, volumes, hooks, killer, facts, services, runtime };
    const starter = (this.#starter = new ContainerStarter(actor, parts));
    const resizer = (this.#resizer = new Resizer(actor, cri, reporter, () => this.#retryResizes()));
    const { workers, status, prober } = this;
    const onFinished = (uid: string): void => this.#onFinished(uid);
    const all = { workers, pleg, status, prober, volumes, starter, killer, resizer, reporter, cri };
    const sandboxes = new SandboxCreator({ api, cri, reporter, runtime });
    this.#sync = new SyncPod(actor, { ...all, sandboxes, runtime, facts, onFinished });
    workers.use(this.#sync);
    this.#eviction = new EvictionManager(actor, { runtime, facts, workers, reporter, setPressure });
    pleg.listen({
      changed: (uid) => this.workers.syncAgain(uid),
      cacheReady: (uid) => this.workers.run(uid),
    });
    actor.addPart('kubelet', this);
    pods.onEvent({
      add: (p) => this.#onAdd(p),
      update: (old, p) => this.#onUpdate(old, p),
      delete: (p) => this.#onDelete(p),
    });
    pods.onSynced(() => this.#endOrphans());
    for (const informer of [pods, node]) informer.onSynced(() => this.#admitAgain());
  }

  /** Ends the back-offs of an image's containers, so that its new description shows at once. */
  #retryImage(full: string): void {
    for (const uid of this.#runtime().state.pods.keys()) {
      const { containers = [], initContainers = [] } = this.podOf(uid)?.spec ?? {};
      for (const { name = '', image = '' } of [...initContainers, ...containers]) {
        if (!isDescribedBy(image, full)) continue;
        this.#starter.endBackOff(uid, name);
        this.images.endBackOff(uid, image);
        this.workers.syncAgain(uid);
      }
    }
  }

  onStart(): void {
    this.state.gone.clear();
    // A standalone kubelet waits for no API server before it ends the Pods that it does not have.
    if (this.#facts.settings.server === '')
      this.#actor.after(HOUSEKEEPING_US, 'kubelet.endOrphans', undefined);
  }

  /** Returns the last reported status of a container. */
  statusOf(uid: string, name: string): ContainerStatus | undefined {
    return statusNamed(this.status.get(uid), name);
  }

  /**
   * Returns a Pod's back-offs, in µs: of its dead containers, and of its failed pulls; 0 for none.
   */
  backOffs(uid: string) {
    const restart = this.#starter.heldBack(this.#runtime().pod(uid));
    return { restart, pull: this.images.heldBack(uid) };
  }

  /** Returns the newest version of a Pod, or undefined when it was deleted. */
  podOf(uid: string): Pod | undefined {
    const pod = this.#objectOf(uid);
    if (pod?.metadata?.uid === uid) return pod;
    return this.workers.get(uid) && this.#filePods().find((p) => p.metadata!.uid === uid);
  }

  /** Returns a Pod's API object: for a static Pod its mirror. */
  #objectOf(uid: string): Pod | undefined {
    const w = this.workers.get(uid);
    const pod = w && this.#pods.get(keyOfObject(w.pod));
    return pod && uidOnNode(pod) === uid ? pod : undefined;
  }

  /** Ends the static Pods whose manifest is gone. A new one starts after the cleanup of its predecessor. */
  syncFilePods(): void {
    const wanted = this.#filePods();
    const running = this.workers.state.workers.values().filter(({ pod }) => isStaticPod(pod));
    for (const { uid, pod } of running)
      if (!this.state.gone.has(uid) && !this.podOf(uid)) this.#onDelete(pod);
    for (const pod of wanted)
      if (!running.some((w) => keyOfObject(w.pod) === keyOfObject(pod))) this.#onAdd(pod);
  }

  /** Models: HandlePodAdditions */
  #onAdd(pod: Pod): void {
    if (isInertMirror(pod)) return;
    if (isFileMirror(pod)) return this.status.rewrite(uidOnNode(pod));
    const uid = pod.metadata!.uid!;
    const ends =
      pod.metadata?.deletionTimestamp !== undefined || isTerminalPhase(pod.status?.phase);
    const known = this.#runtime().state.pods.has(uid);
    if (!ends && !known) {
      const rejection = this.#eviction.rejectionOf(pod) ?? this.#rejectionOf(pod);
      const awaitsLabels =
        rejection?.reason === 'NodeAffinity' && !this.#node.synced && !isStaticPod(pod);
      if (rejection && !awaitsLabels) {
        this.#reject(pod, rejection.reason, rejection.message);
        return;
      }
    }
    for (const event of ends ? [] : podWarnings(pod, this.#facts.settings))
      this.#reporter.record(pod, event);
    this.workers.update(known ? this.#allocated(pod) : pod);
    this.#armDeadline(pod);
  }

  /** Ends the Pods that no longer pass admission, once both they and the node's labels are known. */
  #admitAgain(): void {
    if (!this.#pods.synced || !this.#node.synced) return;
    const running = this.workers.state.workers.values().filter((w) => !w.terminating);
    const pods = [...this.#pods.list().filter(isInertMirror), ...running.map((w) => w.pod)];
    for (const misfit of misfitsAmong(pods, this.ownNode())) {
      this.workers.reject(misfit.uid);
      this.#actor.after(FIRST_PODS_US, 'kubelet.rejectRunning', misfit);
    }
  }

  #rejectRunning({ uid, reason, message }: Misfit): void {
    const pod = this.podOf(uid);
    if (pod) this.#reject(pod, reason, message);
    if (this.#runtime().state.pods.has(uid)) this.#endOrphan(uid);
  }

  /** Checks a Pod against what is allocated to the active Pods. Models: canAdmitPod */
  #rejectionOf(pod: Pod): Rejection | undefined {
    const active: Pod[] = [];
    const started = this.#filePods().filter((p) => this.workers.get(p.metadata!.uid!));
    for (const other of [...this.#pods.list().filter((p) => !isFileMirror(p)), ...started]) {
      const worker = this.workers.get(other.metadata!.uid!);
      if (!worker?.terminated) active.push(worker?.pod ?? other);
    }
    return rejectionOf(pod, active, this.ownNode());
  }

  /** Returns the Pod with the resources that the node can allocate to it. */
  #allocated(pod: Pod): Pod {
    const before = this.workers.get(pod.metadata!.uid!)?.pod ?? lastAllocated(pod);
    const admit = () => this.#eviction.rejectionOf(pod) ?? this.#rejectionOf(pod);
    return this.#resizer.allocate(pod, before, admit);
  }

  /** Models: RetryPendingResizes */
  #retryResizes(): void {
    const { deferred } = this.#resizer.state;
    // A resize that grows in one resource may free another, so a change starts one more round.
    for (let before = Infinity; deferred.size > 0 && deferred.size < before;) {
      before = deferred.size;
      for (const pod of this.#resizer.deferredPods((uid) => this.podOf(uid))) {
        if (this.#allocated(pod) === pod) this.workers.update(pod);
      }
    }
  }

  /** Returns the node's data from its Node object, or from the machine until that is cached. */
  ownNode(): OwnNode {
    const name = this.#actor.machine;
    const node = this.#node.get(name);
    const { labels, allowedUnsafeSysctls } = this.#facts.settings;
    const own = { ...node?.status?.allocatable, ...allocatableOf(this.#facts) };
    const allocatable = own as OwnNode['allocatable'];
    return {
      name,
      allowedUnsafeSysctls,
      labels: node?.metadata?.labels ?? initialLabels(name, labels),
      allocatable,
      taints: node?.spec?.taints ?? [],
    };
  }

  /** Models: rejectPod */
  #reject(pod: Pod, reason: string, message: string): void {
    this.#reporter.record(pod, { type: 'Warning', reason, message });
    this.workers.update(pod);
    this.workers.reject(pod.metadata!.uid!);
    this.status.set(pod, rejectedStatus(pod, reason, message), true);
  }

  #notModelled({ podUid, name, feature }: MissingFeature): void {
    const pod = this.podOf(podUid);
    if (pod)
      this.#reporter.record(pod, {
        type: isAssumption(feature) ? 'Normal' : 'Warning',
        reason: 'NotModelled',
        message: `not modelled: ${feature}`,
        container: name,
      });
  }

  /** Sends the request of a program in a Pod, with the rights of the Pod's ServiceAccount. */
  #podRequest(call: PodRequest): void {
    const { metadata, spec } = this.podOf(call.podUid) ?? {};
    const username = `system:serviceaccount:${metadata?.namespace}:${spec?.serviceAccountName}`;
    const all = 'system:serviceaccounts';
    const user = {
      username,
      groups: [all, `${all}:${metadata?.namespace}`, 'system:authenticated'],
    };
    const headers = { 'content-type': 'application/json' };
    this.#api.request({ ...call.request, headers, user }, 'kubelet.podResponse', call);
  }

  /** Models: HandlePodUpdates, HandlePodReconcile; pkg/kubelet/config podsDifferSemantically */
  #onUpdate(old: Pod, pod: Pod): void {
    if (isInertMirror(pod)) return;
    const uid = pod.metadata!.uid!;
    if (old.metadata!.uid !== uid) {
      this.#onDelete(old);
      this.#onAdd(pod);
      return;
    }
    if (isFileMirror(pod)) return this.status.observe(pod);
    if (podDiffersBeyondStatus(old, pod)) {
      this.workers.update(this.#allocated(pod));
      this.#retryResizes();
      this.status.reconsider(uid);
      if (old.spec?.activeDeadlineSeconds !== pod.spec?.activeDeadlineSeconds) {
        this.#armDeadline(pod);
      }
      return;
    }
    this.workers.keep(this.#allocated(pod));
    this.status.observe(pod);
    if (readinessLags(pod)) this.workers.syncAgain(uid);
    if (!old.status?.startTime && pod.status?.startTime) this.#armDeadline(pod);
  }

  /** Models: HandlePodRemoves */
  #onDelete(pod: Pod): void {
    const uid = pod.metadata!.uid!;
    const w = this.workers.get(uid);
    if (!w) return;
    this.state.gone.set(uid, true);
    this.status.forget(uid);
    if (w.finished) this.#onFinished(uid);
    else this.workers.update(pod, {});
  }

  /** Stops the runtime's Pods that have no worker. Models: HandlePodCleanups */
  #endOrphans(): void {
    for (const uid of this.#runtime().state.pods.keys()) {
      if (!this.workers.get(uid) && !uid.startsWith(DOCKER_UID)) this.#endOrphan(uid);
    }
  }

  #endOrphan(uid: string): void {
    const { key, containers } = this.#runtime().pod(uid);
    const [namespace = '', name = ''] = key.split('/');
    const running = containers.filter((c) => c.state === 'running');
    const pod = {
      metadata: { namespace, name, uid },
      spec: { containers: running.map((c) => ({ name: c.name })) },
    };
    for (const c of running) {
      this.#reporter.record(pod, {
        type: 'Normal',
        reason: 'Killing',
        message: `Stopping container ${c.name}`,
        container: c.name,
      });
      this.#cri.ask(
        { call: 'stopContainer', id: c.id, graceUs: 2 * SECOND },
        'kubelet.orphanStopped',
        uid,
      );
    }
    this.#removeOrphan(uid);
  }

  #removeOrphan(podUid: string): void {
    if (
      this.#runtime()
        .containersOf(podUid)
        .some((c) => c.state === 'running')
    )
      return;
    this.#cri.ask({ call: 'stopPodSandbox', podUid }, 'kubelet.removed', undefined);
    this.#cri.ask({ call: 'removePod', podUid }, 'kubelet.removed', undefined);
  }

  #onFinished(uid: string): void {
    this.#retryResizes();
    if (this.state.gone.has(uid)) this.#actor.after(HOUSEKEEPING_US, 'kubelet.cleanup', uid);
  }

  /** Deletes all state of a Pod that has finished and was deleted. */
  #cleanup(uid: string): void {
    if (!this.state.gone.has(uid)) return;
    this.state.gone.delete(uid);
    this.#cri.ask({ call: 'removePod', podUid: uid }, 'kubelet.cleaned', uid);
    this.prober.removePod(uid);
    this.volumes.forget(uid);
    this.images.forget(uid);
    this.#starter.forget(uid);
    this.#resizer.forget(uid);
    this.#sync.forget(uid);
    this.status.forget(uid);
    this.workers.forget(uid);
  }

  /** Starts a Pod that a restore of etcd brought back before its cleanup. Models: HandlePodCleanups */
  #restartReturned(uid: string): void {
    const pod = this.#pods.list().find((p) => p.metadata!.uid === uid);
    if (pod && !this.workers.get(uid)) this.#onAdd(pod);
    this.syncFilePods();
  }

  /** Models: the probe cases of syncLoopIteration */
  #onProbe(type: ProbeType, uid: string, id: string, result: boolean | undefined): void {
    const pod = this.podOf(uid);
    if (!pod) return;
    if (type === 'liveness') {
      if (result === false) this.workers.syncAgain(uid);
      return;
    }
    if (type === 'readiness') this.status.setReady(pod, id, result === true);
    else this.status.setStarted(pod, id, result === true);
    this.workers.syncAgain(uid);
  }

  #armDeadline(pod: Pod): void {
    const seconds = pod.spec?.activeDeadlineSeconds;
    const start = parseRfc3339(pod.status?.startTime ?? '');
    if (seconds === undefined || start === undefined) return;
    this.#actor.at(start + seconds * SECOND + SECOND, 'kubelet.deadline', pod.metadata!.uid!);
  }

  /** Models: pkg/kubelet/active_deadline.go */
  #deadline(uid: string): void {
    const pod = this.podOf(uid);
    const w = this.workers.get(uid);
    const seconds = pod?.spec?.activeDeadlineSeconds;
    const start = parseRfc3339(pod?.status?.startTime ?? '');
    if (!pod || !w || w.terminating || seconds === undefined || start === undefined) return;
    if (this.#actor.now < start + seconds * SECOND) return;
    const message = 'Pod was active on the node longer than the specified deadline';
    this.#reporter.record(pod, { type: 'Normal', reason: 'DeadlineExceeded', message });
    this.workers.update(w.pod, { verdict: { reason: 'DeadlineExceeded', message } });
  }
}
