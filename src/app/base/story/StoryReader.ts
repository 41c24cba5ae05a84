import { REVIEW } from '../../../engine/api/admissionregistration/reviewVerb.ts';
import { STAND_IN_NOTE } from '../../../engine/api/core/pod/standIn.ts';
import { START_NOTE } from '../../../engine/api/core/pod/startNote.ts';
import { ALL_MACHINES, CONTROL_PLANE_TARGET, zoneOfTarget } from '../../../engine/api/machines.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { binaryOf, isClient, isPod, machineOf } from './actors.ts';
import type { NewHop } from './groups.ts';
import { ALL_READY, Groups, RUNNING } from './groups.ts';
import type { Hop, HopParams, HopPair, Story } from './Hop.ts';
import type { ObjectRef } from './objectKey.ts';
import { fullName, kindNameOf, objectRef } from './objectKey.ts';
import { RecentMap } from './RecentMap.ts';
import { refusalStage } from './refusalStage.ts';
import { leaseCause } from './leaseCause.ts';
import { nodeEffect } from './nodeEffect.ts';
import { podEffect } from './podEffect.ts';

/** Status code of a response that became a stream, as for `exec`. */
const SWITCHED = 101;

/** Beyond these, only the first hop of each kind is shown. */
const TOLD_MAX = 40;
const PAIRS_MAX = 8;
/** Equal siblings within this time are one hop, µs. */
const TOGETHER_US = 20_000;
/** Maximum distance back to a sibling, in hops. */
const REACH = 14;
/** Resources whose requests are internal noise. */
const NOISE = new Set(['leases', 'tokenreviews', 'subjectaccessreviews']);
const READS = new Set(['GET', 'LIST', 'WATCH', 'HEAD', 'OPTIONS']);
const WRITES = new Set(['POST', 'PUT', 'PATCH', 'DELETE']);
/** Answers to a component that acts on an old cache, or that is asked to come back later. */
const RETRIED = new Set([404, 409, 429]);
/** States of a container that get an explanation. */
const STUCK = /BackOff|ErrImage|OOMKilled/;
/** The codes of a component's writes to a Node, by their notes. */
const NODE_NEWS = new Map([
  ['Ready=Unknown', 'request.nodeLost'],
  ['taints node.kubernetes.io/unreachable:NoExecute', 'request.nodeTainted'],
  ['taints node.kubernetes.io/unreachable:NoSchedule-', 'request.nodeBack'],
]);
const STORES = new Set(['put', 'delete']);
/** Resources that the API server writes on the way to another object. */
const CHARGED = new Set(['resourcequotas', 'poddisruptionbudgets']);
/** Maximum rows retained, since a chain may last for days (a container in a crash loop). */
const ROWS_MAX = 4_000;
/** How far a cause is followed over rows that are not shown. */
const CLIMB_MAX = 60;

interface Pending {
  readonly row: TraceRowView;
  readonly ref: ObjectRef;
}

/** A write request that has no answer yet. */
interface OpenWrite {
  readonly row: TraceRowView;
  /** The API server has sent it to etcd. */
  sent: boolean;
  /** The calls of webhooks, which are told after the request. */
  readonly reviews: TraceRowView[];
}

interface Growing {
  hop: Hop;
  readonly key: string;
}

/**
 * Converts the rows of one root, in order, into hops: the relevant effects of a command. A request
 * becomes a hop once its result is known, and a watch event when its receiver acts on it. Reads
 * without effect, heartbeats, leases and Raft noise are left out. The same rules apply to every
 * chain, whatever its objects.
 */
export class StoryReader {
  readonly root: number;
  readonly #growing: Growing[] = [];
  readonly #codes = new Set<string>();
  readonly #groups = new Groups();
  /** By the id of the request and of each row exchanged with etcd for it; a client's also by its root. */
  readonly #requests = new RecentMap<number, OpenWrite>(ROWS_MAX);
  readonly #puts = new RecentMap<number, TraceRowView>(ROWS_MAX);
  readonly #watchById = new RecentMap<number, Pending>(ROWS_MAX);
  readonly #watchByTarget = new RecentMap<string, Pending>(ROWS_MAX);
  readonly #hopOfRow = new RecentMap<number, Growing>(ROWS_MAX);
  /** Cause of each row, shown or not. */
  readonly #causes = new RecentMap<number, number>(ROWS_MAX);
  #more = 0;
  #applied = 0;
  #hops: readonly Hop[] | undefined;
  #story: Story;
  /** The trace has the kubelets' CRI calls, which their events would duplicate. */
  #cri = false;
  /** The one write whose path through Raft is shown in full. */
  #write: { put: TraceRowView; index: number; ack?: TraceRowView; done: boolean } | undefined;

  constructor(root: number) {
    this.root = root;
    this.#story = { root, hops: [], more: 0 };
  }

  /** The story so far; it and its hops stay the same objects until something of them changes. */
  story(): Story {
    this.#hops ??= this.#growing.map((g) => g.hop);
    const { hops, more } = this.#story;
    if (hops !== this.#hops || more !== this.#more) {
      this.#story = { root: this.root, hops: this.#hops, more: this.#more };
    }
    return this.#story;
  }

  /** Counts rows that were left out: the page was behind. */
  omit(rows: number): void {
    this.#more += rows;
  }

  /** Handles the next row and returns the new hops that it completes. */
  push(r: TraceRowView): readonly Hop[] {
    const before = this.#growing.length;
    if (r.kind !== 'work') this.#causes.set(r.id, r.cause);
    if (r.verb === REVIEW) return this.#review(r);
    switch (r.kind) {
      case 'request':
        this.#request(r);
        break;
      case 'response':
        this.#response(r);
        break;
      case 'raft':
        this.#raft(r);
        break;
      case 'watch':
        this.#watch(r);
        break;
      case 'work':
        if (this.#isKubeadms(r) || isInsideContainer(r)) break;
        this.#effect(r);
        this.#addRow(
          r,
          workCode(r),
          leaseCause(r, () => this.story().hops),
          r.verb === 'NoQuorum' || (r.verb === 'Exited' && r.num !== 0),
        );
        break;
      case 'packet':
        // A packet with a note belongs to a request of the API, which has its own hop.
        if (r.note) break;
        this.#addRow(
          r,
          r.from === r.to && / 127\./.test(r.object) ? 'packet.loopback' : 'packet',
          {},
        );
        break;
      case 'lost':
        this.#lost(r);
    }
    return this.#growing.slice(before).map((g) => g.hop);
  }

  /** The newest phase of kubeadm in this story. */
  get #phase(): Hop | undefined {
    return this.#growing.findLast((g) => g.hop.verb === 'KubeadmPhase')?.hop;
  }

  /** Returns whether a row is a stop or start of the kubelet that a phase of kubeadm includes. */
  #isKubeadms({ verb, object }: TraceRowView): boolean {
    const phase = this.#phase;
    const isPower = verb === 'Restarted' || verb === 'Stopped';
    return isPower && phase !== undefined && object === `${machineOf(phase.from)}/kubelet`;
  }

  #request(r: TraceRowView): void {
    if (binaryOf(r.to) === 'etcd') {
      this.#stored(r);
      return;
    }
    if (binaryOf(r.to) !== 'kube-apiserver') {
      this.#effect(r);
      this.#cri ||= binaryOf(r.to) === 'containerd';
      this.#addRow(r, `call.${binaryOf(r.to)}`, { name: fullName(objectRef(r.object)) });
      return;
    }
    if (READS.has(r.verb) || NOISE.has(objectRef(r.object).resource)) return;
    const open = { row: r, sent: false, reviews: [] };
    this.#requests.set(r.id, open);
    if (isClient(r.from)) this.#requests.set(r.root, open);
  }

  /** Follows a request through the call of a webhook. */
  #review(r: TraceRowView): readonly Hop[] {
    const open = this.#requests.get(r.cause) ?? this.#postponed(r);
    if (open) this.#requests.set(r.id, open);
    if (r.kind === 'request') open?.reviews.push(r);
    return [];
  }

  #reviewed({ reviews }: OpenWrite): void {
    for (const r of reviews) this.#addRow(r, 'webhook', { name: r.object });
  }

  /** A request to etcd. Only the write of the object itself shows that every check has passed. */
  #stored(put: TraceRowView): void {
    const open = this.#requests.get(put.cause) ?? this.#postponed(put);
    if (!open) return;
    this.#requests.set(put.id, open);
    const request = open.row;
    const ref = objectRef(request.object);
    const { resource } = objectRef(put.object);
    if (!STORES.has(put.verb) || (CHARGED.has(resource) && resource !== ref.resource)) return;
    this.#puts.set(put.id, request);
    if (open.sent) return;
    open.sent = true;
    if (ref.resource === 'events') {
      this.#event(request, put);
      return;
    }
    const isResized =
      this.#growing[0]?.hop.verb === 'MachineResized' && ref.subresource === 'status';
    // The restarted kubelet also reports Pods about which there is nothing to say.
    if (isResized && ref.resource === 'pods' && request.note === '') return;
    const params = { name: fullName(objectRef(put.object)) };
    this.#effect(request, put);
    const failed = ref.subresource === 'status' && STUCK.test(request.note);
    const words: HopParams = failed ? { note: '', message: request.note } : {};
    const code = isResized && ref.resource === 'nodes' ? 'node.resized' : requestCode(request, ref);
    this.#addRow(request, code, { ...params, ...words, ...this.#further(request) }, failed);
    this.#reviewed(open);
    if (!this.#write && isClient(request.from)) {
      this.#write = { put, index: 0, done: false };
      this.#addRow(
        { ...put, to: put.from },
        request.verb === 'DELETE' ? 'checked.DELETE' : 'checked',
        params,
      );
      this.#addRow(put, 'store', params);
    } else if (ref.subresource !== 'status') {
      // A client hears of this in its response, and a kubelet only mirrors a static Pod.
      const isController = binaryOf(request.from) === 'kube-controller-manager';
      const effect = isController ? podEffect(request.note) : undefined;
      this.#addRow(put, effect?.code ?? 'storeAgain', { ...params, ...effect });
    }
  }

  /** Marks a client's second and later writes of objects, which share one caption. */
  #further({ from, verb, object }: TraceRowView): HopParams {
    const applies = isClient(from) && verb !== 'DELETE' && objectRef(object).subresource === '';
    return applies && this.#applied++ > 0 ? { further: 1 } : {};
  }

  /** Returns the client's request that a write belongs to when admission has waited on a timer. */
  #postponed(put: TraceRowView): OpenWrite | undefined {
    const open = this.#requests.get(put.root);
    return open?.sent === false && open.row.to === put.from ? open : undefined;
  }

  /** Shows a kubelet's events as its actions, and other components' events only if they warn. */
  #event(request: TraceRowView, put: TraceRowView): void {
    const [type = '', reason = '', ...words] = request.note.split(' ');
    if (STAND_IN_NOTE.test(request.note)) return this.#standIn(request);
    const [, played, seconds = ''] = START_NOTE.exec(request.note) ?? [];
    if (played) return this.#addRow(request, 'standIn.startTime', { played, seconds });
    const own = binaryOf(request.from) === 'kubelet' && !this.#cri;
    const evicts = reason === 'Preempted' || request.note.includes('Marking for deletion');
    const isShown = type === 'Warning' || evicts || own;
    if (!isShown || request.verb !== 'POST') return;
    // An event's name is that of its object with a suffix.
    const object = put.object.replace(/\.\w+$/, '');
    if (reason === 'FailedScheduling') this.#effect(request, { ...put, object });
    const subject = fullName(objectRef(object));
    const params = { event: put.object, subject, reason, message: words.join(' ') };
    this.#addRow(request, 'event', params, type === 'Warning');
  }

  /** Announces the first stand-in of a story. */
  #standIn(request: TraceRowView): void {
    if (this.#growing.some(({ hop }) => /^standIn\.(?:image|container)/.test(hop.code))) return;
    const [, kind, played = ''] = /(image|container) "([^"]*)"/.exec(request.note) ?? [];
    const [, ports] = /on port (\d+(?:, \d+)*)/.exec(request.note) ?? [];
    const guess = request.note.includes('whichever port') ? '.anyPort' : '.ends';
    const does = ports ? '.answers' : request.note.includes('is assumed') ? guess : '';
    this.#addRow(request, `standIn.${kind}${does}`, { played, ports: ports ?? '' });
  }

  #response(r: TraceRowView): void {
    const open = this.#requests.get(isClient(r.to) ? r.root : r.cause);
    if (binaryOf(r.from) === 'etcd') {
      if (open) this.#requests.set(r.id, open);
      this.#committed(r);
    } else if (r.num >= 400) this.#refused(r, open);
    else if (isClient(r.to) && !READS.has(r.verb)) {
      if (open?.sent === false && r.num !== SWITCHED) this.#asked(open);
      const note = open?.sent ? open.row.note : '';
      const effect = nodeEffect(note) ?? podEffect(note);
      this.#addRow(r, effect?.code ?? answerCode(r, open), { ...effect, code: r.num });
    }
  }

  #asked(open: OpenWrite): void {
    const { row } = open;
    this.#effect(row);
    this.#addRow(row, requestCode(row, objectRef(row.object)), {});
    this.#reviewed(open);
  }

  #refused(r: TraceRowView, open: OpenWrite | undefined): void {
    if (!isClient(r.to)) {
      // A component retries these, and the API pauses while kubeadm replaces its parts.
      const routine = RETRIED.has(r.num) || (r.num >= 500 && this.#phase !== undefined);
      if (!open || routine || objectRef(r.object).resource === 'events') return;
    }
    if (open?.sent === false) this.#asked(open);
    const stage = refusalStage(r.verb, r.num, r.note);
    const unknown = open?.sent === true && r.num >= 500 && !r.note.includes('too large');
    this.#addRow(
      r,
      `refused.${unknown ? 'unconfirmed' : stage}`,
      { code: r.num, message: r.note },
      true,
    );
  }

  #raft(r: TraceRowView): void {
    const w = this.#write;
    if (!w || w.done) return;
    if (r.verb === 'MsgProp' && r.object === w.put.object) this.#addRow(r, 'raft.forward', {});
    if (r.verb === 'MsgApp' && r.object === w.put.object) {
      w.index = r.num;
      this.#addRow(r, 'raft.append', { index: r.num });
    }
    if (r.verb === 'MsgAppResp' && r.num === w.index && w.index > 0) w.ack ??= r;
  }

  /** Adds the commit once etcd has confirmed it: one acknowledgement is not always a majority. */
  #committed(r: TraceRowView): void {
    const w = this.#write;
    if (w?.put.id !== r.cause) return;
    w.done = true;
    if (w.ack && r.verb === 'txn') this.#addRow(w.ack, 'raft.commit', { index: w.index });
  }

  #watch(r: TraceRowView): void {
    if (binaryOf(r.from) === 'etcd') return;
    const origin = this.#puts.get(r.cause);
    if (origin?.from === r.to) return;
    const p: Pending = { row: r, ref: objectRef(r.object) };
    this.#watchById.set(r.id, p);
    this.#watchByTarget.set(targetOf(r.to, p.ref), p);
  }

  #lost(r: TraceRowView): void {
    if (r.object.includes(' > ')) {
      this.#addRow(r, r.note === '' ? 'packet.lost' : 'packet.denied', { name: r.object }, true);
      return;
    }
    if (WRITES.has(r.verb)) this.#addRow(r, 'lost', { name: fullName(objectRef(r.object)) }, true);
  }

  /** Adds the watch event that triggered an action, before the action itself. */
  #effect(r: TraceRowView, put?: TraceRowView): void {
    const own = this.#watchById.get(r.cause);
    const p = own ?? this.#watchByTarget.get(targetOf(r.from, objectRef((put ?? r).object)));
    if (!p || this.#hopOfRow.has(p.row.id)) return;
    this.#watchByTarget.delete(targetOf(r.from, p.ref));
    const kind = kindNameOf(p.ref.resource);
    this.#addRow(p.row, watchCode(p.row), { name: fullName(p.ref), kind });
  }

  #because(r: TraceRowView): number {
    let id: number | undefined = r.cause;
    for (let i = 0; id !== undefined && i < CLIMB_MAX; i++) {
      const cause = this.#hopOfRow.get(id);
      if (cause) return cause.hop.n;
      id = this.#causes.get(id);
    }
    if (r.kind === 'work' && r.cause === r.root) return Math.min(this.#growing.length, 1);
    const steps = binaryOf(r.from) === 'kubelet';
    for (let i = this.#growing.length - 1; i >= 0; i--) {
      const { hop } = this.#growing[i]!;
      if (hop.pairs.some((p) => p.to === r.from || (steps && p.from === r.from))) return hop.n;
    }
    return 0;
  }

  /** Merges a row into an equal sibling, adds it as a hop, or only counts it. */
  #addRow(r: TraceRowView, code: string, params: HopParams, failed = false): void {
    const ref = objectRef(r.object);
    const kinds = `${binaryOf(r.from)} ${binaryOf(r.to)} ${r.verb}`;
    // Each object of a file is a command of its own, whose Pods get their own decision.
    const { reason = '' } = params;
    const isDecision = code === 'work.Decided' || reason === 'FailedScheduling';
    const what = `${ref.resource} ${ref.subresource} ${reason} ${isDecision ? r.root : ''}`;
    const key = `${code} ${kinds} ${what} ${r.note === RUNNING || ALL_READY.test(r.note)} ${failed}`;
    const sibling = this.#growing
      .slice(-REACH)
      .findLast((g) => g.key === key && r.at - g.hop.at < TOGETHER_US);
    if (sibling) {
      this.#hops = undefined;
      sibling.hop = joined(sibling.hop, r);
      this.#hopOfRow.set(r.id, sibling);
      return;
    }
    if (this.#growing.length >= TOLD_MAX && this.#codes.has(key)) {
      this.#more++;
      return;
    }
    this.#codes.add(key);
    const n = this.#growing.length + 1;
    const name = fullName(ref) || (r.kind === 'work' ? (zoneOfTarget(r.object) ?? r.object) : '');
    const named = { kind: kindNameOf(ref.resource), name, note: r.note, ...params };
    const hop = hopOf(r, n, this.#because(r), { code, params: named, failed });
    const growing: Growing = { key, hop: { ...hop, ...this.#groups.add(hop, key) } };
    this.#growing.push(growing);
    this.#hops = undefined;
    this.#hopOfRow.set(r.id, growing);
  }
}

interface HopOfInput {
  readonly code: string;
  readonly params: HopParams;
  readonly failed: boolean;
}

/** Identifies the watch event on which a process acts. A script acts on its last one, whatever the object. */
function targetOf(actor: string, ref: ObjectRef): string {
  return isPod(actor) ? actor : `${actor} ${fullName(ref)}`;
}

function hopOf(
  r: TraceRowView,
  n: number,
  because: number,
  { code, params, failed }: HopOfInput,
): NewHop {
  const { id, n: row, root, kind, verb, object, num, from, to, at, until } = r;
  const pairs = [{ from, to }];
  const message = { id, row, root, kind, verb, object, num, from, to, at, until };
  return { n, code, params, pairs, count: 1, because, failed, ...message };
}

function joined(h: Hop, r: TraceRowView): Hop {
  const pair: HopPair = { from: r.from, to: r.to };
  const known = h.pairs.some((p) => p.from === pair.from && p.to === pair.to);
  const pairs = known || h.pairs.length >= PAIRS_MAX ? h.pairs : [...h.pairs, pair];
  const grown = { ...h, pairs, count: h.count + 1, until: Math.max(h.until, r.until) };
  if (h.code !== 'request.status' && h.code !== 'request.DELETE') return grown;
  const { objects = [h.object] } = h;
  return { ...grown, objects: objects.includes(r.object) ? objects : [...objects, r.object] };
}

function answerCode(r: TraceRowView, open: OpenWrite | undefined): string {
  if (r.num === SWITCHED) return 'answered.stream';
  if (open?.sent === false) return 'answered.unchanged';
  if (objectRef(r.object).subresource === 'eviction') return 'answered.eviction';
  return r.num === 201 && objectRef(r.object).subresource === '' ? 'answered' : 'answered.done';
}

/** Returns the code of a phase of kubeadm. `init` and `join` share those of the phases that both have. */
function phaseCode(path: string): string {
  const [action, ...phase] = path.split('/');
  if (action !== 'upgrade') return `kubeadm.${phase.at(-1)}`;
  return `kubeadm.${phase[0] === 'control-plane' ? 'upgrade.' : ''}${phase.at(-1)}`;
}

function workCode(r: TraceRowView): string {
  if (r.verb === 'KubeadmPhase') return phaseCode(r.object);
  if (r.object === ALL_MACHINES) return `work.${r.verb}.all`;
  if (r.object === CONTROL_PLANE_TARGET && r.from.endsWith('/etcd'))
    return `work.${r.verb}.controlPlane`;
  if (r.verb === 'Stopped' && zoneOfTarget(r.object)) return 'work.Stopped.zone';
  const power = (r.verb === 'Stopped' || r.verb === 'Started') && r.object.includes('/');
  return `work.${r.verb}${power ? '.process' : ''}`;
}

function requestCode(r: TraceRowView, ref: ObjectRef): string {
  const news = ref.resource === 'nodes' && !isClient(r.from) && NODE_NEWS.get(r.note);
  if (news) return news;
  if (ref.subresource !== '') return `request.${ref.subresource}`;
  return `request.${r.verb}`;
}

function watchCode(r: TraceRowView): string {
  const to = binaryOf(r.to);
  const newPod = r.verb === 'ADDED' && objectRef(r.object).resource === 'pods';
  return newPod && (to === 'kube-scheduler' || to === 'kubelet') ? `watch.${to}` : 'watch';
}

/** Of a program's life cycle, a story tells only the exit. */
function isInsideContainer({ from, object, verb }: TraceRowView): boolean {
  return binaryOf(from) === 'containerd' && object.startsWith('pods/') && verb !== 'Exited';
}
