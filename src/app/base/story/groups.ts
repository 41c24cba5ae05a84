import type { TextKeys } from '../kit/translate.ts';
import { binaryOf, isClient, isPod } from './actors.ts';
import type { Hop } from './Hop.ts';

/** A hop before it has a group. */
export type NewHop = Omit<Hop, 'head' | 'role'>;

/** A hop that comes this long after the head of a group gets a caption of its own, µs. */
const APART_US = 3e6;
/** The note of the status with which a Pod becomes ready. */
export const RUNNING = 'Running, ready';
/** Matches the end of a rollout, which is shown however many states preceded it. */
export const ALL_READY = /^([1-9]\d*)\/\1 ready$/;
/** States that are worth a sentence; other status writes are bookkeeping. */
const NEWS = /Running, ready|OOMKilled|Ready=True|^([1-9]\d*)\/\1 ready$/;
/** Calls to the runtime that are worth a sentence. */
const LIFECYCLE = new Set(['RunPodSandbox', 'PullImage', 'CreateContainer', 'StopContainer']);
/** Events that only repeat a node's start or its conditions. */
const NODE_EVENTS = /^(?:Starting|NodeNotReady|NodeHas(?:Sufficient|No)\w+)$/;
/** What every new namespace gets. */
const NAMESPACE_DEFAULTS = /^(?:ServiceAccount .*\/default|ConfigMap .*\/kube-root-ca\.crt)$/;
/** Kinds whose writes are bookkeeping. */
const DERIVED = new Set(['ControllerRevision', 'Endpoints']);

/** Returns the key of the sentence that summarizes a hop with its neighbours, if there is one. */
export function summaryOf({
  code,
  verb,
  num,
  from,
  params,
}: NewHop): TextKeys['story'] | undefined {
  if (params['further']) return 'group.further';
  if (code === 'request.POST' && !isClient(from)) return 'group.creates';
  if (code === 'request.status' && params['note'] === RUNNING) return 'group.running';
  if (code === 'work.SyncProxyRules') return 'group.SyncProxyRules';
  if (code === 'work.SyncMaps') return 'group.SyncMaps';
  if (code === 'work.SyncPolicies') return 'group.SyncPolicies';
  if (code === 'watch' && verb === 'ADDED') return 'group.added';
  if (code === 'store' || code.startsWith('raft.')) return 'group.etcd';
  if (verb === 'CreateContainer' && num > 0) return 'group.restart';
  if (code === 'packet') return 'group.packets';
  if (code === 'work.Decided' || code === 'request.binding') return 'group.scheduler';
  return verb === 'CreateContainer' || verb === 'StartContainer' ? 'group.container' : undefined;
}

/**
 * Returns whether a hop is a step that components take for each Pod. Replicas reach it at different
 * times, so its count is only a part of theirs, and a group's caption names one Pod.
 */
export function isPerPod({ code, from, params }: NewHop): boolean {
  const codes = ['event', 'call.containerd', 'work.Decided', 'work.Exited'];
  return !isClient(from) && (params['kind'] === 'Pod' || codes.includes(code));
}

function saysLittle({ code, verb, from, params }: NewHop): boolean {
  const { kind, name, note, message, reason } = params;
  if (isPod(from)) return false;
  if (code === 'watch' && kind === 'Namespace') return verb !== 'DELETED';
  if (!isClient(from) && NAMESPACE_DEFAULTS.test(`${kind} ${name}`)) return true;
  if (code === 'request.status')
    return kind === 'ReplicaSet' || !NEWS.test(String(message ?? note));
  if (code === 'request.PUT' || code === 'request.PATCH') return note === '' || kind === 'Node';
  if (code === 'call.containerd') return !LIFECYCLE.has(verb);
  if (code === 'watch') return verb === 'MODIFIED';
  if (code === 'event') return NODE_EVENTS.test(String(reason));
  return (
    ['storeAgain', 'request.binding', 'raft.commit', 'answered', 'answered.stream'].includes(
      code,
    ) || DERIVED.has(String(kind))
  );
}

/** Whether the caption of `head` would be misleading after `hop`. */
function contradicts(hop: NewHop, head: NewHop | undefined): boolean {
  if (head?.verb === 'CreateContainer') return hop.code === 'work.Exited';
  if (head?.code === 'work.Exited') return summaryOf(hop) === 'group.restart';
  return head?.verb === 'PullImage' && hop.failed;
}

/** Assigns each hop of a story to a group; at Story pace a group has one caption. */
export class Groups {
  #head: NewHop | undefined;
  #topic = '';
  /** Until a kubelet or a deletion has changed the Pods, a count of ready ones is the old count. */
  #havePodsChanged = false;
  readonly #captioned = new Set<string>();

  /** Returns the place of the next hop in the groups. Hops with equal `kind` have the same sentence. */
  add(hop: NewHop, kind: string): Pick<Hop, 'head' | 'role'> {
    const summary = summaryOf(hop);
    const topic =
      hop.code === 'watch' ? hop.code : summary === 'group.creates' ? kind : (summary ?? kind);
    const head = this.#head;
    const asked = isClient(hop.from) && !hop.params['further'];
    const own = contradicts(hop, head) || asked || (isClient(hop.to) && hop.failed);
    const isRecent = head !== undefined && hop.at - head.at < APART_US;
    const deletes = hop.code === 'request.DELETE' && !asked;
    this.#havePodsChanged ||= deletes || binaryOf(hop.from) === 'kubelet';
    const isStale = !this.#havePodsChanged && ALL_READY.test(String(hop.params['note']));
    if (head && !own) {
      // The sentence of an Event names who has recorded it.
      const isOther = hop.code === 'event' && hop.from !== head.from;
      if (isRecent && topic === this.#topic && !isOther) return { head: head.n, role: 'member' };
      if (isRecent && (isStale || saysLittle(hop))) return { head: head.n, role: 'bookkeeping' };
      if (isRecent && this.#captioned.has(topic)) return { head: head.n, role: 'repeat' };
    }
    this.#head = hop;
    this.#topic = topic;
    this.#captioned.add(topic);
    return { head: hop.n, role: 'head' };
  }
}

/** Returns whether the caption of a hop's group describes the hop. */
export function isDescribed({ role }: Hop): boolean {
  return role === 'head' || role === 'member';
}
