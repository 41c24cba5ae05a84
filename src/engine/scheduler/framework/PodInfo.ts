import { equalJson } from '../../go/json/jsonValue.ts';
import type { Container } from '../../api/core/pod/containerFields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { Labels } from '../../api/helpers/Requirement.ts';
import { parseRfc3339 } from '../../sim/rfc3339.ts';
import type { PodTerms } from './AffinityTerm.ts';
import { podTerms } from './AffinityTerm.ts';
import type { PodRequests } from './podRequests.ts';
import { mayBeResizing, podRequests, sameRequests } from './podRequests.ts';
import type { HostPort } from './UsedPorts.ts';
import { RequiredNodeAffinity } from '../../api/helpers/nodeAffinity.ts';
import type { Resource } from './Resource.ts';

const NO_LABELS: Labels = {};
const NONE: readonly never[] = [];

/** `PodPriority`: absent is 0. */
function podPriority(pod: Pod): number {
  return pod.spec?.priority ?? 0;
}

function portsOf(c: Container, into: HostPort[]): void {
  for (const p of c.ports ?? []) {
    if (!p.hostPort) continue;
    into.push({ ip: p.hostIP || '0.0.0.0', protocol: p.protocol ?? 'TCP', port: p.hostPort });
  }
}

/**
 * Returns the ports of the node that a Pod takes.
 * Models: pkg/scheduler/util/utils.go GetHostPorts
 */
function hostPorts(pod: Pod): readonly HostPort[] {
  const out: HostPort[] = [];
  for (const c of pod.spec?.initContainers ?? []) {
    if (c.restartPolicy === 'Always') portsOf(c, out);
  }
  for (const c of pod.spec?.containers ?? []) portsOf(c, out);
  return out.length > 0 ? out : NONE;
}

/** Returns the keys of the claims that a Pod's volumes name. */
function claimKeys(pod: Pod): readonly string[] {
  const out: string[] = [];
  for (const v of pod.spec?.volumes ?? []) {
    const name = v.persistentVolumeClaim?.claimName;
    if (name !== undefined) out.push(`${pod.metadata?.namespace ?? ''}/${name}`);
  }
  return out.length > 0 ? out : NONE;
}

/**
 * A Pod with what the scheduler reads of it, parsed once. Immutable.
 * Models: pkg/scheduler/framework/types.go PodInfo
 */
export class PodInfo {
  readonly pod: Pod;
  /** `namespace/name`. */
  readonly key: string;
  readonly uid: string;
  readonly namespace: string;
  readonly labels: Labels;
  readonly priority: number;
  readonly terms: PodTerms;
  readonly ports: readonly HostPort[];
  readonly claims: readonly string[];
  readonly #requests: PodRequests;
  #node: RequiredNodeAffinity | undefined;

  /**
   * `like` is a similar Pod, such as an older version or another replica, whose parsed parts are
   * shared where they are equal. `key` saves a copy of that string.
   */
  constructor(pod: Pod, like?: PodInfo, key?: string) {
    const { namespace = '', name = '', uid, labels = NO_LABELS } = pod.metadata ?? {};
    this.pod = pod;
    this.namespace = namespace;
    this.key = key ?? `${namespace}/${name}`;
    this.uid = uid ?? this.key;
    this.labels = labels;
    this.priority = podPriority(pod);
    const { spec } = pod;
    const old = like?.pod.spec;
    const sameAffinity = like?.namespace === namespace && equalJson(spec?.affinity, old?.affinity);
    const sameNodes = sameAffinity && equalJson(spec?.nodeSelector, old?.nodeSelector);
    const sameSizes =
      like && !like.#requests.resizing && !mayBeResizing(pod) && sameRequests(pod, like.pod);
    this.terms = sameAffinity ? like.terms : podTerms(pod);
    this.ports = hostPorts(pod);
    this.claims = claimKeys(pod);
    this.#requests = sameSizes ? like.#requests : podRequests(pod);
    this.#node = sameNodes ? like.#node : undefined;
  }

  get name(): string {
    return this.pod.metadata?.name ?? '';
  }

  get requests(): Resource {
    return this.#requests.requests;
  }

  get nonZeroMilliCPU(): number {
    return this.#requests.nonZeroMilliCPU;
  }

  get nonZeroMemory(): number {
    return this.#requests.nonZeroMemory;
  }

  /** The request that NodeResourcesFit's score uses when this Pod is scheduled. */
  get scoredMilliCPU(): number {
    return this.#requests.scoredMilliCPU;
  }

  get scoredMemory(): number {
    return this.#requests.scoredMemory;
  }

  get terminating(): boolean {
    return this.pod.metadata?.deletionTimestamp !== undefined;
  }

  get nodeName(): string {
    return this.pod.spec?.nodeName ?? '';
  }

  get nominatedNodeName(): string {
    return this.pod.status?.nominatedNodeName ?? '';
  }

  /** Whether the Pod has pod affinity or anti-affinity of any sort. */
  get withAffinity(): boolean {
    const a = this.pod.spec?.affinity;
    return a?.podAffinity !== undefined || a?.podAntiAffinity !== undefined;
  }

  /** nodeSelector and required node affinity, parsed. */
  get requiredNodeAffinity(): RequiredNodeAffinity {
    return (this.#node ??= new RequiredNodeAffinity(this.pod.spec));
  }

  /** `status.startTime` in µs; Infinity before the kubelet took the Pod. */
  get startTime(): number {
    const text = this.pod.status?.startTime;
    return (text === undefined ? undefined : parseRfc3339(text)) ?? Infinity;
  }
}
