// oxlint-disable typescript/no-unnecessary-type-parameters -- a key or tag implies its objects' type
import type { KubeEvent } from '../../../engine/api/core/event/fields.ts';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { ObjectLookup } from '../../../engine/runtime/calls/ObjectLookup.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type {
  ContainerFacts,
  ImageInternals,
  ImagePlaces,
  Internals,
  PodSocket,
  StorageInternals,
} from '../../read/Internals.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { ObservedCall, RefusedCall, Unrouted } from '../../read/ObservedCall.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Earlier } from './earlierObjects.ts';
import { kindsOfTag, tagsOf } from './ObjectIndex.ts';
import type { Sources } from './Sources.ts';
import { timeOf } from './times.ts';
import type { FailureInternals } from '../../read/FailureInternals.ts';
import type { Deciders } from '../../read/Deciders.ts';
import { imageNameError } from '../../../engine/runtime/images/imageName.ts';

/** The moment that is examined: the present, or an earlier one with the objects that differ. */
export interface Moment {
  readonly sources: Sources;
  readonly machines: ClusterIndex;
  readonly now: number;
  readonly earlier?: Earlier;
}

/**
 * The only access of rules to the cluster and the clock. It records what they read, so their
 * result holds until one of `reads` changes or the time leaves `from` to `until`.
 */
export class Evidence implements ObjectLookup {
  readonly reads = new Set<string>();
  from = -Infinity;
  until = Infinity;
  /** The kinds that were asked for and that the source may not read. */
  readonly unseen = new Set<string>();
  readonly #moment: Moment;

  constructor(moment: Moment) {
    this.#moment = moment;
  }

  /** The cluster is a real one: its controllers are not ours, and only their status says what they did. */
  get isReal(): boolean {
    return this.#moment.sources.source.gaps !== undefined;
  }

  /** Returns whether the source may not read a kind, in a Namespace or in all. */
  hides(kind: string, namespace = ''): boolean {
    const { gaps } = this.#moment.sources.source;
    if (gaps) this.#watch('gaps', () => gaps.version);
    return gaps?.hides(kind, namespace) === true;
  }

  get<T = Stored>(key: string): T | undefined {
    this.reads.add(key);
    if (this.isReal && key !== '') {
      const { kind, namespace } = parseKey(key);
      this.#expect(kind, namespace);
    }
    return this.#object(key) as T | undefined;
  }

  /** Returns the objects with a tag of `tagsOf`, in the order of their keys. */
  tagged<T = Stored>(tag: string): readonly T[] {
    this.reads.add(tag);
    const { sources, earlier } = this.#moment;
    if (this.isReal) for (const [kind, at] of kindsOfTag(tag)) this.#expect(kind, at);
    const keys = [...sources.index.keysOf(tag)].filter((key) => !earlier?.has(key));
    for (const [key, o] of earlier ?? []) if (o && tagsOf(o).includes(tag)) keys.push(key);
    return keys.sort().map((key) => this.#object(key) as T);
  }

  /** Returns the size of a tag's group at present. It is not recorded, so no result may depend on it. */
  count(tag: string): number {
    return this.#moment.sources.index.sizeOf(tag);
  }

  /** Returns the objects of a kind other than Pod and Event; of Nodes those of `ifRead`. */
  list<T = Stored>(kind: string, namespace = ''): readonly T[] {
    return this.tagged<T>(`kind ${kind} ${namespace}`);
  }

  workloads<T = Stored>(namespace: string): readonly T[] {
    return this.tagged<T>(`workloads ${namespace}`);
  }

  servicesNamed(name: string): readonly Stored[] {
    return this.tagged(`service ${name}`);
  }

  ownedBy<T = Stored>(owner: KubeObject, kind: string): readonly T[] {
    this.#expect(kind, owner.metadata?.namespace);
    return this.tagged(`owner ${owner.metadata?.uid}`).filter((o) => o.kind === kind) as T[];
  }

  /** Returns the Events about an object that have a reason, the most recent first. */
  events(about: KubeObject, reason: string): readonly KubeEvent[] {
    return this.tagged<KubeEvent>(`about ${about.metadata?.uid}`)
      .filter((e) => e.reason === reason)
      .sort((a, b) => timeOf(b.lastTimestamp) - timeOf(a.lastTimestamp));
  }

  /** Returns whether some seconds have passed since a time in µs. */
  hasPassed(since: number, seconds = 0): boolean {
    const at = since + seconds * SECOND;
    const passed = at <= this.#moment.now;
    if (passed) this.from = Math.max(this.from, at);
    else this.until = Math.min(this.until, at);
    return passed;
  }

  callsOf({ metadata: { uid = '' } = {} }: Stored): readonly ObservedCall[] {
    this.reads.add(`calls ${uid}`);
    return (this.#moment.sources.calls.get(uid) ?? []).filter((c) => this.hasPassed(c.first));
  }

  refusalsOf({ metadata: { uid = '' } = {} }: Stored): readonly RefusedCall[] {
    this.reads.add(`calls ${uid}`);
    const { refused } = this.#moment.sources;
    return refused.filter((call) => call.workloadUid === uid && this.hasPassed(call.first));
  }

  /** Returns the Nodes as they are at present. Their heartbeats are not indexed. */
  nodes(): readonly Node[] {
    const { machines } = this.#moment;
    this.#expect('Node');
    this.#watch('nodes', () => machines.version);
    return machines.objects.list('nodes') as readonly Node[];
  }

  /** Returns whether a machine has or had a name, so that no node can be added with it. */
  isTaken(name: string): boolean {
    const read = () => this.#moment.machines.internals?.takenNames().includes(name) === true;
    this.#watch(`taken ${name}`, read);
    return read();
  }

  describedImage(image: string): string | undefined {
    const read = () => this.#moment.machines.internals?.describedImage(image);
    this.#watch(`image ${image}`, read);
    return read();
  }

  /** Returns undefined for a real cluster. */
  imagePlaces(image: string, annotation = ''): ImagePlaces | undefined {
    return this.#readImages(`${image} ${annotation}`, (images) =>
      images.placesOf(image, annotation),
    );
  }

  cachedImage({ spec: { nodeName = '' } = {} }: Pod, image: string) {
    return this.#readImages(`@${nodeName} ${image}`, (images) => images.cacheOf(nodeName, image));
  }

  /** Returns the image from which the user has built that of a running Pod, or else the image itself. */
  baseImage({ spec }: Pod, image: string): string {
    // It is not watched, because another image also changes the Pod's status.
    const images = imageNameError(image) ? undefined : this.#moment.machines.internals?.images;
    return images?.builtOf(image, spec?.nodeName)?.from ?? image;
  }

  /** See `ImageInternals.statusOf`. */
  imageStatus(pod: Pod, container: string) {
    return this.#internalsFor(pod)?.images.statusOf(pod, container);
  }

  /** Returns whether a Pod has asked for an image, and no unknown error has stopped it. */
  isPullExplained(pod: Pod, image: string): boolean {
    // It is not watched, because a failed pull also changes the Pod's status.
    const decision = this.#moment.machines.internals?.images.lastPull(pod, image)?.decision;
    return decision !== undefined && decision.cause !== 'other';
  }

  /** Returns the Pods of one of `nodes`. */
  podsOn({ metadata }: Node): readonly Pod[] {
    return this.#moment.machines.podsOn(metadata?.name ?? '') as readonly Pod[];
  }

  /** Returns a container by the `containerID` of its status, if the runtime of its node is known. */
  containerOf(pod: Pod, id = ''): ContainerFacts | undefined {
    return this.#internalsFor(pod)?.containerOf(pod, id);
  }

  /** Returns the reasons on a Pod's node; undefined for a real cluster. */
  failuresOn(pod: Pod): FailureInternals | undefined {
    return this.#internalsFor(pod)?.failuresOn(pod.spec?.nodeName);
  }

  socketsOf(pod: Pod): readonly PodSocket[] {
    return this.#internalsFor(pod)?.socketsOf(pod) ?? [];
  }

  /** Returns the answer to a cheap question, which `tag` identifies; undefined for a real cluster. */
  ask<T>(tag: string, read: (deciders: Deciders) => T): T | undefined {
    const deciders = this.#moment.machines.internals?.deciders;
    if (deciders) this.#watch(`asked ${tag}`, () => JSON.stringify(read(deciders)));
    return deciders && read(deciders);
  }

  /** Returns the servers on a Pod's node. */
  programsOf(pod: Pod) {
    return this.#internalsFor(pod)?.deciders?.programsOn(pod.spec?.nodeName ?? '');
  }

  /** Returns the scheduler's view, unless the cluster has more nodes than this. */
  scheduler(nodesMax: number) {
    const view = this.#moment.machines.internals?.deciders?.scheduler();
    return view && view.cache.nodes.length <= nodesMax && this.nodes().length > 0
      ? view
      : undefined;
  }

  /** Returns the Pods that name a claim, in any phase. */
  podsUsing(claim: string): readonly Pod[] {
    this.#expect('Pod', parseKey(claim).namespace);
    return this.tagged<Pod>(`uses ${claim}`);
  }

  /** Returns the files of a node, or with '' those outside of nodes. */
  storageOn(node: string): StorageInternals | undefined {
    const storage = this.#moment.machines.internals?.storage;
    if (storage) this.#watch(`files ${node}`, () => storage.version(node));
    return storage;
  }

  /** Returns whether the machine of one of `nodes` is known to be on. */
  isPowered(node: string): boolean {
    return !this.isReal && this.#moment.machines.node(node).isPowered;
  }

  lastUnrouted(): Unrouted | undefined {
    const { internals } = this.#moment.machines;
    this.#watch('unrouted', () => internals?.calls.lastUnrouted);
    return internals?.calls.lastUnrouted;
  }

  #expect(kind: string, namespace?: string): void {
    if (this.hides(kind, namespace)) this.unseen.add(kind);
  }

  #internalsFor({ spec: { nodeName = '' } = {} }: Pod): Internals | undefined {
    const { internals } = this.#moment.machines;
    this.#watch(`machine ${nodeName}`, () => internals?.runtimeVersion(nodeName));
    return internals;
  }

  #readImages<T>(tag: string, read: (images: ImageInternals) => T): T | undefined {
    const images = this.#moment.machines.internals?.images;
    if (images) this.#watch(`images ${tag}`, () => JSON.stringify(read(images)));
    return images && read(images);
  }

  #watch(tag: string, read: () => unknown): void {
    this.reads.add(tag);
    this.#moment.sources.watch(tag, read);
  }

  #object(key: string): Stored | undefined {
    const { sources, earlier } = this.#moment;
    sources.visits++;
    return earlier?.has(key) ? earlier.get(key) : sources.index.objects.get(key);
  }
}
