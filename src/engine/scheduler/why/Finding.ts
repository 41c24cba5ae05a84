/** A Pod with the uid of its controller, or ''. */
export interface PodRef {
  /** `default/web` */
  readonly key: string;
  readonly owner: string;
}

/** What a node has, what its Pods use, and what the new Pod adds. */
export interface Amounts {
  readonly has: number;
  readonly taken: number;
  readonly asks: number;
}

/** A resource of a node in millicores, bytes or units, with the Pods that request most of it. */
export interface Room<Pod = PodRef> extends Amounts {
  readonly resource: string;
  readonly pods: readonly Pod[];
}

/** The sorts of refusal. `repelled` is another Pod's anti-affinity, `pinned` a fixed node. */
export type FindingKind =
  | 'resources'
  | 'taint'
  | 'cordon'
  | 'selector'
  | 'nodeAffinity'
  | 'podAffinity'
  | 'antiAffinity'
  | 'repelled'
  | 'spread'
  | 'spreadLabel'
  | 'port'
  | 'volume'
  | 'pinned'
  | 'gate'
  | 'other';

/** The facts behind a node's first refusal. */
export interface Finding<Pod = PodRef> {
  readonly kind: FindingKind;
  /** The resource, taint, label, selector, port, claim, node or gate; '' if it is not known. */
  readonly subject: string;
  /** Paths of the Pod's fields that cause the refusal. */
  readonly fields: readonly string[];
  /** The node's own label with the key that is wanted: `disk=hdd`. */
  readonly actual?: string;
  /** For `spread`, `has` is the number of matching Pods that the node's domain may have. */
  readonly amounts?: Amounts;
  /** Pods that hold the resource or port, or that must be avoided. */
  readonly pods?: readonly Pod[];
}

/** Something that a plugin counts when it scores a node. */
export interface ScoreCause<Pod = PodRef> {
  readonly plugin: string;
  readonly pod?: Pod;
  /** A label, taint or image. For a Pod on another node, the domain that both nodes are in. */
  readonly text?: string;
}

/** Millicores and bytes. */
export type CpuAndMemory = Readonly<Record<'milliCPU' | 'memory', number>>;

/** The facts behind the scores of a node that fits. */
export interface ScoreFacts<Pod = PodRef> {
  readonly allocatable: CpuAndMemory;
  /** Its Pods with their requests, the largest first. */
  readonly requests: readonly (CpuAndMemory & { readonly pod: Pod })[];
  /** Its labels that the Pod requires. */
  readonly requiredLabels: readonly string[];
  /** The Pods on it or near it that the Pod's affinity requires. */
  readonly requiredPods: readonly ScoreCause<Pod>[];
  /** Its taints that would keep the Pod off without its tolerations. */
  readonly tolerated: readonly string[];
  readonly causes: readonly ScoreCause<Pod>[];
}
