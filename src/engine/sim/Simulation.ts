import type { Actor, SendOptions, StopKind } from './Actor.ts';
import type { QueueRoot } from './EventQueue.ts';
import { EventQueue } from './EventQueue.ts';
import type { ActorSlot } from './ActorSaves.ts';
import { ActorSaves, loadActor } from './ActorSaves.ts';
import { Backlogs } from './Backlogs.ts';
import type { Audience, Broadcast } from './Broadcast.ts';
import { MANY, plainEntries } from './Broadcast.ts';
import type { ConnectionsRoot } from './Connections.ts';
import type { Hash } from './hash.ts';
import { chain, hashHex, hashString, hashValue } from './hash.ts';
import { LossyCarrier, RETRY } from './LossyCarrier.ts';
import type { Mailbox } from './Mailbox.ts';
import { Network } from './Network.ts';
import type { PMapRoot } from './PMap.ts';
import type { PrngState } from './Prng.ts';
import { Prng } from './Prng.ts';
import type { SimEvent } from './SimEvent.ts';
import { NOTHING } from './SimEvent.ts';
import type { StepFault } from './StepFault.ts';
import { hashState } from './state.ts';
import type { StepName, Steps } from './Steps.ts';
import type { SimTime } from './time.ts';
import { EPOCH } from './time.ts';
import type { TraceInfo } from './Trace.ts';
import { Trace } from './Trace.ts';

/** An immutable snapshot of the whole simulation. */
export interface Keyframe {
  readonly now: SimTime;
  readonly seq: number;
  /** Steps taken until then; not part of the hash. */
  readonly steps: number;
  readonly prng: PrngState;
  readonly queue: QueueRoot;
  readonly links: PMapRoot<string, unknown>;
  readonly connections: ConnectionsRoot;
  readonly actors: readonly ActorSlot[];
}

/**
 * The discrete-event loop: one clock, one queue, one random generator, Links, and the processes
 * that take steps. Same seed and same commands give the same state hash anywhere.
 */
export class Simulation {
  /** The time at which the clock has begun. */
  readonly epoch: SimTime;
  readonly queue = new EventQueue();
  readonly network = new Network(() => this.#now);
  readonly trace = new Trace();
  readonly prng: Prng;
  /** Faults of the simulation itself, oldest first. The host takes them out and reports them. */
  readonly faults: StepFault[] = [];
  #now: SimTime;
  #seq = 0;
  #current: SimEvent = NOTHING;
  #cause = 0;
  #root = 0;
  #steps = 0;
  #caused = 0;
  #lifecycle = 0;
  readonly #actors: Actor[] = [];
  readonly #mailboxes: Mailbox[] = [];
  readonly #saves = new ActorSaves();
  readonly #byName = new Map<string, Actor>();
  readonly #lossy = new LossyCarrier(this, {
    nextSeq: () => ++this.#seq,
    addCaused: (entries) => (this.#caused += entries),
  });
  readonly backlogs = new Backlogs(this.#mailboxes, (message) => this.#handle(message));

  constructor(seed: number, epoch: SimTime = EPOCH) {
    this.epoch = epoch;
    this.prng = new Prng(seed);
    this.#now = epoch;
  }

  get now(): SimTime {
    return this.#now;
  }

  /** Sequence of the newest entry. */
  get seq(): number {
    return this.#seq;
  }

  /** Steps taken so far: with time and sequence the exact moment. Not part of the hash. */
  get steps(): number {
    return this.#steps;
  }

  /** Number of pending entries that users' commands caused; 0 when their chains have ended. */
  get caused(): number {
    return this.#caused;
  }

  /** Increases whenever a process was started, stopped, added or loaded: for observers. */
  get lifecycle(): number {
    return this.#lifecycle;
  }

  /** Cause that new entries get: the present step's sequence unless `because` overrode it. */
  get cause(): number {
    return this.#cause;
  }

  /** Root command of the present step; 0 for background activity. */
  get root(): number {
    return this.#root;
  }

  /** The entry being handled, for continuations within a step. */
  get current(): SimEvent {
    return this.#current;
  }

  get actors(): readonly Actor[] {
    return this.#actors;
  }

  /** Is called by the constructor of `Actor`. */
  register(actor: Actor): void {
    if (this.#byName.has(actor.name)) throw new Error(`${actor.name} exists`);
    this.#byName.set(actor.name, actor);
    this.#actors.push(actor);
    this.#mailboxes.push(actor.mailbox);
    this.#lifecycle++;
  }

  /** Drops the processes registered after the first `n`; a keyframe without them is loaded next. */
  truncate(n: number): void {
    this.#saves.close(this.#actors);
    this.#saves.truncate(n);
    this.#mailboxes.splice(n);
    for (const a of this.#actors.splice(n)) this.#byName.delete(a.name);
  }

  actor(id: number): Actor {
    return this.#actors[id]!;
  }

  /** Returns the process of a name such as `cp-1/etcd`. */
  find(name: string): Actor | undefined {
    return this.#byName.get(name);
  }

  /** Starts a process: a new incarnation, parts armed in the order in which they were added. */
  start(actor: Actor): void {
    if (actor.up) return;
    this.changes(actor);
    actor.mailbox.up = true;
    actor.mailbox.incarnation++;
    actor.blame = 0;
    this.#lifecycle++;
    for (const p of actor.parts.values()) p.onStart?.();
  }

  /** Ends a process: its timers and messages towards it are dropped. */
  stop(actor: Actor, how: StopKind): void {
    if (!actor.up) return;
    this.changes(actor);
    for (const p of actor.parts.values()) p.onStop?.(how);
    actor.mailbox.up = false;
    actor.blame = this.#root;
    if (how === 'power' && !this.network.perfect) this.#lossy.forgetUnsent(actor.mailbox);
    this.#lifecycle++;
  }

  /** Must be called before a step changes another process, as packets change kernels. */
  changes(actor: Actor): void {
    actor.mailbox.catchUp();
    this.#saves.touch(actor);
  }

  /**
   * Queues a step of an actor. A tick that re-arms itself becomes background activity, so that a
   * command's chain ends.
   */
  schedule<K extends StepName>(actor: Actor, at: SimTime, what: K, data: Steps[K]): SimEvent {
    const { id, incarnation } = actor.mailbox;
    const last = this.#current;
    const isTick = this.#root !== 0 && data === undefined && last.what === what && last.to === id;
    const root = isTick ? 0 : this.#root;
    if (root !== 0) this.#caused++;
    const e: SimEvent = {
      at,
      seq: ++this.#seq,
      to: id,
      inc: incarnation,
      what,
      data,
      cause: this.#cause,
      root,
      from: id,
      bounce: undefined,
    };
    this.queue.push(e);
    return e;
  }

  /** Removes a pending timer, unless it is nearly due. Its handler must therefore be able to ignore it. */
  cancel(timer: SimEvent): void {
    if (this.queue.cancel(timer, this.#now) && timer.root !== 0) this.#caused--;
  }

  /**
   * Sends a message over the Link between two machines; returns the entry's sequence. Messages of
   * one connection arrive in their order; lost ones are retransmitted.
   */
  send<K extends StepName>(
    from: Mailbox,
    to: Mailbox,
    { what, data }: { readonly what: K; readonly data: Steps[K] },
    o?: SendOptions,
  ): number {
    const leave = this.#now + (o?.delayUs ?? 0);
    const { perfect } = this.network;
    const e: SimEvent = {
      at: perfect ? leave + this.network.latency(from.machine, to.machine) : leave,
      seq: ++this.#seq,
      to: to.id,
      inc: to.incarnation,
      what,
      data,
      cause: this.#cause,
      root: this.#root,
      from: from.id,
      bounce: o?.bounce,
    };
    if (!perfect) return this.#lossy.carry(e, from, to, o);
    if (e.root !== 0) this.#caused++;
    this.queue.push(e);
    if (o?.trace) this.trace.add(e, leave, e.at, o.trace);
    return e.seq;
  }

  /**
   * Has the effect of a `send` to each member of an audience, with one queue entry. The network must
   * be perfect, and no member may be on the sender's machine.
   */
  broadcast<K extends StepName>(
    from: Mailbox,
    { actors, calls }: Audience,
    { what, payload }: { readonly what: K; readonly payload: Omit<Steps[K], 'id'> },
    trace: TraceInfo,
  ): void {
    const at = this.#now + this.network.latency(from.machine, this.#mailboxes[actors[0]!]!.machine);
    const incarnations = actors.map((id) => this.#mailboxes[id]!.incarnation);
    const data: Broadcast = { actors, calls, incarnations, payload };
    const { cause, root } = this;
    const seq = this.#seq + 1;
    this.queue.push({
      at,
      seq,
      to: MANY,
      inc: 0,
      what,
      data,
      cause,
      root,
      from: from.id,
      bounce: undefined,
    });
    if (root !== 0) this.#caused++;
    for (const to of actors) {
      this.trace.add({ seq: ++this.#seq, cause, root, from: from.id, to }, this.#now, at, trace);
    }
  }

  /** Whether nothing gets through between two processes now, in one direction at least. */
  silent(a: Actor, b: Actor): boolean {
    const { network } = this;
    if (network.links.size === 0) return false;
    const there = network.link(a.machine, b.machine);
    const back = network.link(b.machine, a.machine);
    return there.cut || back.cut || Math.max(there.lossPpm, back.lossPpm) >= 1_000_000;
  }

  /** Closes the connection between two processes and drops its undelivered messages. */
  hangUp(a: Actor, b: Actor): void {
    if (!this.network.perfect) this.#lossy.hangUp(a.mailbox, b.mailbox);
  }

  /** Notes work done in the present step (a decision, a pulled image) in the trace. */
  note(actor: Actor, info: TraceInfo): void {
    const { seq } = this.#current;
    const done = { seq, cause: this.#cause, root: this.#root, from: actor.id, to: actor.id };
    this.trace.add(done, this.#now, this.#now, info);
  }

  /**
   * Runs an independent part of the current step. On an exception it records a fault, calls `undo`
   * to clean up, and continues.
   */
  contain(work: () => void, undo: (error: unknown) => void): void {
    try {
      work();
    } catch (error) {
      this.survive(error);
      undo(error);
    }
  }

  /** Records an exception that the current step has caught. */
  survive(error: unknown): void {
    this.faults.push({ event: this.#current, error, survived: true });
  }

  /**
   * Sets the cause for the rest of this step to an earlier entry (a work-queue key's newest cause,
   * a stored object's last write) instead of the timer that triggered it.
   */
  because(cause: number, root: number): void {
    this.#cause = cause;
    this.#root = root;
  }

  /** Runs `work` in the chain of the command, if any, that made a process unresponsive. */
  blaming(silent: Actor | undefined, work: () => void): void {
    const blame = silent?.blame ?? 0;
    if (blame === 0) {
      work();
      return;
    }
    const cause = this.#cause;
    const root = this.#root;
    this.because(blame, blame);
    work();
    this.because(cause, root);
  }

  /** Begins a user's command and returns its root, which applies until the next step. */
  command(): number {
    this.backlogs.flush();
    this.#saves.close(this.#actors);
    const id = ++this.#seq;
    this.#current = NOTHING;
    this.because(id, id);
    return id;
  }

  /** Resets the cause after a command. */
  endCommand(): void {
    this.because(0, 0);
  }

  /** Runs the next entry. Returns false when none is queued up to `until`. */
  step(until: SimTime = Infinity): boolean {
    const e = this.queue.pop(until);
    if (!e) return false;
    this.#now = e.at;
    this.#steps++;
    if (e.to === RETRY) {
      this.#lossy.retry(e.what, e.seq);
      return true;
    }
    if (e.root !== 0) this.#caused--;
    if (e.to === MANY) this.backlogs.deliver(e);
    else this.#handle(e);
    return true;
  }

  #handle(e: SimEvent): void {
    const mailbox = this.#mailboxes[e.to]!;
    this.#current = e;
    this.#cause = e.seq;
    this.#root = e.root;
    if (!mailbox.up || mailbox.incarnation !== e.inc) this.#undeliverable(e, this.#actors[e.to]!);
    else {
      if (this.#saves.isOpen(e.to)) this.#saves.touch(this.#actors[e.to]!);
      try {
        mailbox.catchUp();
        mailbox.call(e.what, e.data, e);
      } catch (error) {
        this.faults.push({ event: e, error, survived: false });
      }
    }
    this.#cause = 0;
    this.#root = 0;
  }

  /** Runs all entries up to and including a time, and sets the clock to it. */
  runUntil(until: SimTime): void {
    while (this.step(until));
    if (this.#now < until) this.#now = until;
  }

  /** Moves the clock to a time before which nothing is queued. */
  idleUntil(until: SimTime): void {
    if (until > this.#now && this.queue.peekAt() >= until) this.#now = until;
  }

  /** Returns a complete keyframe that can be used outside of this simulation. */
  save(): Keyframe {
    const k = this.keyframe();
    this.#saves.close(this.#actors);
    return k;
  }

  /**
   * Returns a lazy keyframe for a simulation that continues with steps and commands. Each process
   * is copied only just before it changes.
   */
  keyframe(): Keyframe {
    this.backlogs.flush();
    return {
      now: this.#now,
      seq: this.#seq,
      steps: this.#steps,
      prng: this.prng.save(),
      queue: this.queue.save(),
      links: this.network.links.snap(),
      connections: this.network.connections.save(),
      actors: this.#saves.take(this.#actors),
    };
  }

  /**
   * Loads a keyframe. The same processes must have been constructed, in order. Returns those with
   * parts that the keyframe lacks because another version saved it.
   */
  load(k: Keyframe): readonly Actor[] {
    this.backlogs.flush();
    this.#saves.close(this.#actors);
    this.#now = k.now;
    this.#seq = k.seq;
    this.#steps = k.steps;
    this.#lifecycle++;
    this.prng.load(k.prng);
    this.queue.load(k.queue);
    this.network.links.load(k.links as never);
    this.network.connections.load(k.connections);
    const unacked = this.network.connections.waiting().map((u) => u.event);
    this.#caused = [...k.queue.entries, ...unacked].filter((e) => e.root !== 0).length;
    return this.#actors.filter((a) => {
      const slot = k.actors[a.id];
      const saved = slot?.name === a.name ? slot.saved : undefined;
      if (!saved) throw new Error(`keyframe lacks ${a.name}`);
      return !loadActor(a, saved);
    });
  }

  /** The state hash: clock, queue, random generator, Links and every component's state. */
  hash(): string {
    this.backlogs.flush();
    let h: Hash = chain(hashValue(this.#now), hashValue(this.prng.save()));
    h = chain(h, hashValue(this.#seq));
    for (const e of this.queue.sorted().flatMap(plainEntries)) h = chain(h, hashValue(e));
    h = chain(h, this.network.links.sum());
    h = chain(h, this.network.connections.sum());
    for (const a of this.#actors) {
      h = chain(h, hashValue([a.name, a.up, a.incarnation]));
      for (const [name, p] of a.parts) h = chain(h, chain(hashString(name), hashState(p.state)));
    }
    return hashHex(h);
  }

  #undeliverable(e: SimEvent, actor: Actor): void {
    if (e.from === e.to) return;
    const from = this.#actors[e.from]!;
    const present = {
      seq: e.seq,
      cause: this.#cause,
      root: this.#root,
      from: e.from,
      to: actor.id,
    };
    this.trace.add(present, this.#now, this.#now, { kind: 'lost', verb: e.what, object: '' });
    if (e.bounce === undefined || !from.up) return;
    actor.send(from, e.bounce, e.data as never);
  }
}
