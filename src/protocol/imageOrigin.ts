import type { FieldPath } from './problems.ts';
import type { PodRow } from './rows.ts';

/** `sha256:` and 64 hexadecimal digits, as at the end of a Pod's `imageID`. */
export type Digest = string;

/** Returns the four characters by which pictures and problems name a digest. */
export function shortDigest(digest: Digest): string {
  return digest.replace(/^.*:/, '').slice(0, 4);
}

/** The parameters of the question `imageOrigin`. */
export interface OriginQuestion {
  /** A workload or a Pod. A Pod that has a workload is shown together with that workload's other Pods. */
  readonly key: string;
  /** The default is the first container that has trouble with its image, or else the first regular one. */
  readonly container?: string | undefined;
}

/** The user's computer, where `docker` keeps its images. */
export interface OriginComputer {
  /** The image that has the name here. Is undefined if only other tags of the repository were built. */
  readonly digest: Digest | undefined;
  /** The tag of a later build, which the manifest does not name yet. The other fields are then about that build. */
  readonly newerTag?: string;
  /** The repository's other tags here. */
  readonly otherTags: readonly string[];
  /** Lines for the terminal. Each is undefined where it cannot work. */
  readonly commands: {
    /** Repeats the build with a new label, because the same content would get the same digest. */
    readonly build: string | undefined;
    /** Logs in first if the registry needs it. Docker Hub accepts no name without an account: `hello:v1`. */
    readonly push: string | undefined;
    readonly load: string | undefined;
  };
}

/** The registry that the image's name points to. */
export interface OriginRegistry {
  /** `docker.io`, `localhost:5000` */
  readonly host: string;
  /**
   * - `pushed`: the user has pushed the image.
   * - `published`: it is a well-known image, or one that is assumed to exist.
   * - `missing`: the registry does not have it.
   * - `removed`: the image's description says that the tag does not exist.
   * - `unreachable`: a registry on localhost does not run.
   * - `unknown`: the cluster is a real one.
   */
  readonly state: 'pushed' | 'published' | 'missing' | 'removed' | 'unreachable' | 'unknown';
  /** What a pull would get now. */
  readonly digest: Digest | undefined;
  /** The images from which pushes have moved the tag, the most recent first. */
  readonly earlier: readonly Digest[];
  /** The repository's other tags: first those that the Pods still use, then those that were pushed. */
  readonly otherTags: readonly { readonly tag: string; readonly digest: Digest }[];
  /** A pull needs credentials, and a push needs `docker login`. */
  readonly isPrivate: boolean;
}

/** Whether a Pod has credentials for the registry, and why not. `name` is that in `imagePullSecrets`. */
export type PullSecret =
  | { readonly state: 'valid'; readonly name: string }
  /** The Pod lists no Secret. `usable` is a Secret of its namespace that would work. */
  | { readonly state: 'none'; readonly usable?: string }
  /** No Secret has this name. */
  | { readonly state: 'missing'; readonly name: string }
  /** No Secret has this name, but `usable` would work. */
  | { readonly state: 'misnamed'; readonly name: string; readonly usable: string }
  | { readonly state: 'otherNamespace'; readonly name: string; readonly namespace: string }
  | { readonly state: 'otherRegistry'; readonly name: string; readonly hosts: readonly string[] }
  /** The Secret is not of the type `kubernetes.io/dockerconfigjson`. */
  | { readonly state: 'wrongType'; readonly name: string };

/** What a kubelet last decided about the image. */
export interface OriginDecision {
  /**
   * - `pulling`: it is asking the registry now.
   * - `pulled`: it asked, and got the image.
   * - `cached`: it had a copy, and did not ask.
   * - `failed`: it asked, and failed.
   * - `never`: it has no copy that the Pod may use, and the policy forbids asking.
   */
  readonly did: 'pulling' | 'pulled' | 'cached' | 'failed' | 'never';
  /**
   * Why it failed at that time. `secret` on a node with a copy means that the copy was pulled with
   * credentials which this Pod lacks. A real cluster has only `other`: see the Pod's `message`.
   */
  readonly cause?: 'missing' | 'secret' | 'unreachable' | 'other';
  /** µs. */
  readonly at: number;
}

/** A Pod, as far as the chosen container is concerned. */
export interface OriginPod {
  readonly key: string;
  readonly name: string;
  /** STATUS, as kubectl prints it. */
  readonly status: string;
  readonly class: PodRow['class'];
  /** The name in its own spec. During a rollout it can differ from the workload's. */
  readonly image: string;
  /** The pull policy in its own spec, which can differ too. */
  readonly policy: string | undefined;
  /** From `imageID`. Is undefined until the container is created. */
  readonly digest: Digest | undefined;
  /** It waits because it cannot get its image: `ErrImagePull`, with the kubelet's message. */
  readonly failure?: { readonly reason: string; readonly message: string };
  /** The end of its back-off, µs. The kubelet tries again at its next sync, some seconds later. */
  readonly retryAt?: number;
}

/** A node with its cache and its Pods. */
export interface OriginNode {
  readonly name: string;
  readonly isReady: boolean;
  /** The cached image that has the name, and whether it was loaded instead of pulled. */
  readonly cache: { readonly digest: Digest; readonly isLoaded: boolean } | undefined;
  /** For one of `pods`; a failure that still holds comes first. Is undefined if none was recorded. */
  readonly decision: OriginDecision | undefined;
  /** Failures first, then by name. Pods that are being deleted are left out. */
  readonly pods: readonly OriginPod[];
}

/** Where one container's image comes from. The question returns undefined if the object has no containers. */
export interface ImageOrigin {
  /** The key of the workload, or of a Pod without one. Edits go to this object. */
  readonly owner: string;
  /** Is undefined for a kind that cannot be scaled. */
  readonly replicas: number | undefined;
  /** The choices for the menu, including init containers. */
  readonly containers: readonly { readonly name: string; readonly image: string }[];
  readonly container: string;
  /** The paths of the Pod's spec and of the container in `owner`. An ephemeral container or a static Pod has none. */
  readonly fields: { readonly spec: FieldPath; readonly container: FieldPath } | undefined;
  /** As written: `team/hello:v1`. */
  readonly image: string;
  /** As written: `team/hello`. */
  readonly repository: string;
  /** Is `latest` if none is written, and empty if the name has only a digest. */
  readonly tag: string;
  /** The digest in the name. The nodes then ignore the tag. */
  readonly pinned: Digest | undefined;
  /** No node asks for an invalid name. */
  readonly isValidName: boolean;
  readonly policy: 'Always' | 'IfNotPresent' | 'Never';
  /** The policy is the default for this name, and the applied manifest sets none. */
  readonly isDefaultPolicy: boolean;
  /** Every digest in this answer, the newest first. */
  readonly digests: readonly Digest[];
  /** Is undefined for an image that was not built here. */
  readonly computer: OriginComputer | undefined;
  readonly registry: OriginRegistry;
  /** Is defined for a private image. */
  readonly secret: PullSecret | undefined;
  /** For a private image: a Secret that works, and the line that creates it unless it exists. */
  readonly workingSecret: { readonly name: string; readonly create?: string } | undefined;
  /** By name: the nodes that have one of the Pods, and up to 50 others that could get one. */
  readonly nodes: readonly OriginNode[];
  /** The number of Pods that have no node yet. */
  readonly unscheduled: number;
  /**
   * The cluster is a real one. Caches then come from `status.images` of the Nodes, which may be
   * incomplete, and decisions from Events. Digests are ordered by the age of their first Pods.
   */
  readonly isReal: boolean;
  /** The time of this answer, µs. */
  readonly now: number;
}
