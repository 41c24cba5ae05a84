import { isClient } from './actors.ts';
import type { Hop } from './Hop.ts';

type NewHop = Omit<Hop, 'head'>;

/** A hop that comes this long after the head of a group gets a caption of its own, µs. */
const APART_US = 3e6;
/** States that are worth a sentence; other status writes are bookkeeping. */
const NEWS = /Running, ready|Ready=(Unknown|False)|^([1-9]\d*)\/\2 ready$/;
/** Kinds whose writes are bookkeeping. */
const DERIVED = new Set(['ControllerRevision', 'Endpoints']);

/** Returns the key of the sentence that summarizes a hop with its neighbours, if there is one. */
export function summaryOf({ code, verb }: NewHop): string | undefined {
  if (code === 'store' || code.startsWith('raft.')) return 'group.etcd';
  if (code === 'work.Decided') return 'group.scheduler';
  return verb === 'CreateContainer' || verb === 'StartContainer' ? 'group.container' : undefined;
}

function saysLittle({ code, params }: NewHop): boolean {
  if (code === 'request.status') return !NEWS.test(String(params['note']));
  if (code === 'request.PUT' || code === 'request.PATCH') return params['note'] === '';
  return (
    ['storeAgain', 'request.binding', 'raft.commit'].includes(code) ||
    DERIVED.has(String(params['kind']))
  );
}

/** Assigns each hop of a story to a group; at Story pace a group has one caption. */
export class Groups {
  #head: NewHop | undefined;
  readonly #captioned = new Set<string>();

  /** Returns the number of the first hop of the next hop's group. Hops with equal `kind` have the same sentence. */
  add(hop: NewHop, kind: string): number {
    const topic = summaryOf(hop) ?? (hop.code === 'watch' ? hop.code : kind);
    const head = this.#head;
    const own = isClient(hop.from) || (isClient(hop.to) && hop.failed);
    const minor = saysLittle(hop) || this.#captioned.has(topic);
    if (head && !own && minor && hop.at - head.at < APART_US) return head.n;
    this.#head = hop;
    this.#captioned.add(topic);
    return hop.n;
  }
}
