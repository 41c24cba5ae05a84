import { isClient } from './actors.ts';
import type { Hop } from './Hop.ts';

type NewHop = Omit<Hop, 'head'>;

/** A hop that comes this long after the head of a group gets a caption of its own, µs. */
const APART_US = 3e6;
/** States that are worth a sentence; other status writes are bookkeeping. */
const NEWS = /Running, ready|OOMKilled|Ready=True|^([1-9]\d*)\/\1 ready$/;
/** Calls to the runtime that are worth a sentence. */
const LIFECYCLE = new Set(['RunPodSandbox', 'PullImage', 'CreateContainer', 'StopContainer']);
/** Events that only repeat a node's start or its conditions. */
const NODE_EVENTS = /^(?:Starting|NodeNotReady|NodeHas(?:Sufficient|No)\w+)$/;
/** Kinds whose writes are bookkeeping. */
const DERIVED = new Set(['ControllerRevision', 'Endpoints']);

/** Returns the key of the sentence that summarizes a hop with its neighbours, if there is one. */
export function summaryOf({ code, verb, num }: NewHop): string | undefined {
  if (code === 'store' || code.startsWith('raft.')) return 'group.etcd';
  if (verb === 'CreateContainer' && num > 0) return 'group.restart';
  if (code === 'packet') return 'group.packets';
  if (code === 'work.Decided') return 'group.scheduler';
  return verb === 'CreateContainer' || verb === 'StartContainer' ? 'group.container' : undefined;
}

function saysLittle({ code, verb, params }: NewHop): boolean {
  const { kind, note, message, reason } = params;
  if (code === 'request.status')
    return kind === 'ReplicaSet' || !NEWS.test(String(message ?? note));
  if (code === 'request.PUT' || code === 'request.PATCH') return note === '' || kind === 'Node';
  if (code === 'call.containerd') return !LIFECYCLE.has(verb);
  if (code === 'watch') return verb === 'MODIFIED';
  if (code === 'event') return NODE_EVENTS.test(String(reason));
  return (
    ['storeAgain', 'request.binding', 'raft.commit', 'answered.stream'].includes(code) ||
    DERIVED.has(String(kind))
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
  readonly #captioned = new Set<string>();

  /** Returns the number of the first hop of the next hop's group. Hops with equal `kind` have the same sentence. */
  add(hop: NewHop, kind: string): number {
    const topic = summaryOf(hop) ?? (hop.code === 'watch' ? hop.code : kind);
    const head = this.#head;
    const own = contradicts(hop, head) || isClient(hop.from) || (isClient(hop.to) && hop.failed);
    const minor = saysLittle(hop) || this.#captioned.has(topic);
    if (head && !own && minor && hop.at - head.at < APART_US) return head.n;
    this.#head = hop;
    this.#captioned.add(topic);
    return hop.n;
  }
}
