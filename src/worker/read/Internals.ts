import type { UnmountedData } from '../../engine/runtime/programs/unmountedData.ts';
import type { BuiltImage } from '../../engine/api/DockerCall.ts';
import type { Node } from '../../engine/api/core/node/fields.ts';
import type { ContainerStatus } from '../../engine/api/core/pod/containerFields.ts';
import type { Pod } from '../../engine/api/core/pod/fields.ts';
import type { Ingress } from '../../engine/api/networking/ingress/fields.ts';
import type { Direction } from '../../engine/network/cni/policy/judgePolicies.ts';
import type { PolicyRules } from '../../engine/network/cni/policy/PolicyTable.ts';
import type { AppSocket } from '../../protocol/application.ts';
import type { ImageManager } from '../../engine/kubelet/ImageManager.ts';
import type { Digest, ImageOrigin, OriginNode } from '../../protocol/imageOrigin.ts';
import type { NodeRow, PodWait } from '../../protocol/rows.ts';
import type { Files } from './fileList.ts';
import type { ObjectSource } from './ObjectSource.ts';
import type { ObservedCalls } from './ObservedCall.ts';
import type { FailureInternals } from './FailureInternals.ts';
import type { Deciders } from './Deciders.ts';

/** A machine, which may lack a Node. */
export interface Machine {
  readonly name: string;
  readonly zone: string;
  readonly isPowered: boolean;
}

/** A port on which a process of a Pod listens. */
export interface PodSocket extends AppSocket {
  /** The name of its container, and its program: `nginx`. */
  readonly container: string;
  readonly program: string;
  /** Is false while its program starts or drains, which is no mistake in the manifest. */
  readonly isOpen: boolean;
  /** The source or the settings of a built image plainly state the port. */
  readonly isStated?: true | undefined;
  /** A stand-in has it because its container declares it. The real program may listen elsewhere. */
  readonly isOnlyDeclared?: true;
}

/** A Pod as the kernel of its node has it, with the policies that apply in each direction. */
export interface PodNetwork extends Readonly<Record<Direction, readonly PolicyRules[]>> {
  readonly ip: string;
  readonly nodeIp: string;
  readonly udpPorts: readonly number[];
}

/** A container as the runtime of its node has it. */
export interface ContainerFacts {
  readonly isRunning: boolean;
  /** The CPU time of its start and of one request, where it is not an estimate. */
  readonly startSeconds?: number;
  readonly requestSeconds?: number;
  /** The end of its described start; Infinity until then, and 0 without one. */
  readonly listensSince?: number;
  readonly env: Readonly<Record<string, string>> | undefined;
}

/** What the user's computer and the registry have under the name of an image. */
export interface ImagePlaces extends Pick<ImageOrigin, 'computer' | 'registry'> {
  /** The digests that the user has named in its repository, the newest of this name first. */
  readonly named: readonly Digest[];
  /** The tag that the user has last given to an image of its repository. */
  readonly lastTag?: string | undefined;
}

/** Where images are, and what the kubelets did about them. */
export interface ImageInternals {
  /** `annotation` is a Pod's description of the container. */
  placesOf(image: string, annotation?: string): ImagePlaces;
  cacheOf(node: string, image: string): OriginNode['cache'];
  /** Returns the image that the user has built under a name, preferring a node's copy. */
  builtOf(image: string, node: string | undefined): BuiltImage | undefined;
  /** Returns a container's status, and corrects the `imageID` of one that 1.1.0 has started. */
  statusOf(pod: Pod, container: string): ContainerStatus | undefined;
  lastPull(pod: Pod, image: string): ReturnType<ImageManager['lastPull']> | undefined;
}

/** The files of volumes and containers. A `root` is a key of a `Disk`; the node of remote storage is ''. */
export interface StorageInternals {
  /** Returns the files with paths from the root, the newest first. */
  filesAt(node: string, root: string): Files;
  /** Returns what the running container of a Pod, or the one before it, has written outside of volumes. */
  containerFiles(node: string, uid: string, name: string, state: 'running' | 'exited'): Files;
  unmountedData(node: string, uid: string, name: string): UnmountedData | undefined;
  usedBytes(node: string, root: string): number;
  exists(node: string, root: string): boolean;
  /** Returns the nodes that have files in a folder. */
  nodesWith(root: string): readonly string[];
  /** Returns when the controller stops waiting for a node to unmount a disk, µs. */
  forcedDetachAt(disk: string, node: string): number | undefined;
  /** Changes with the files of a node. */
  version(node: string): number;
}

/** What only a simulation knows: machines, processes, sockets, kernels and calls. */
export interface Internals {
  readonly calls: ObservedCalls;
  readonly deciders?: Deciders;
  readonly images: ImageInternals;
  readonly storage: StorageInternals;
  /** The address at which a client outside reaches NodePorts. */
  readonly nodePortIP: string;
  machines(): readonly Machine[];
  /** Returns the names that a new machine cannot have. */
  takenNames(): readonly string[];
  /** Returns undefined if there is no such machine. */
  nodeRow(name: string, node: Node | undefined): NodeRow | undefined;
  waitOf(pod: Pod): PodWait | null;
  /** Returns the TCP ports of a Pod's running servers, in ascending order. */
  socketsOf(pod: Pod): readonly PodSocket[];
  /** Returns undefined unless the Pod has its address on a machine that runs. */
  networkOf(pod: Pod): PodNetwork | undefined;
  /** `id` is the `containerID` of the Pod's status. */
  containerOf(pod: Pod, id: string): ContainerFacts | undefined;
  /** Returns undefined while the runtime of the node is down. */
  failuresOn(node: string | undefined): FailureInternals | undefined;
  describedImage(image: string): string | undefined;
  /** Returns the node on which a running controller serves an Ingress. */
  nodeServing(ingress: Ingress): string | undefined;
  /** Changes when a process starts or stops. */
  processesVersion(): number;
  /** Changes when a process opens or closes a port. */
  socketsVersion(): number;
  /** Changes with the policy table of any node. */
  tablesVersion(): number;
  /** Changes with the containers and sockets of a node; undefined while its runtime is down. */
  runtimeVersion(node: string): number | undefined;
}

/** What readers get. Without `internals` they leave out what the API does not show. */
export interface Source extends ObjectSource {
  readonly internals?: Internals | undefined;
}
