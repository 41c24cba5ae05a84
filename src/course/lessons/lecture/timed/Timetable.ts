import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import { MS, SECOND } from '../../../../engine/sim/time.ts';
import type { KubeRequest } from '../../../../engine/kubectl/KubeRequest.ts';
import type { Instant } from '../../../../protocol/Exchange.ts';
import type { LessonPort } from '../../Attempt.ts';
import { commandOf } from './commandFields.ts';
import type { Held, HeldWatch } from './HeldScript.ts';
import { HeldScript } from './HeldScript.ts';
import type { ActionResult, ObjectCall } from './ObjectCall.ts';
import { objectCall } from './ObjectCall.ts';
import type { TimedAction } from './TimedAction.ts';

interface Running {
  readonly action: TimedAction;
  readonly script: HeldScript;
  /** The times of the requests that are still to be sent. */
  readonly times: Instant[];
}

interface Context extends Pick<LessonPort, 'order' | 'passive'> {
  readonly manifest: (name: string) => Promise<string>;
  /** Is awaited during long waits, so that other work can go first. */
  readonly pause?: (() => Promise<void>) | undefined;
  /** Gets a command that has failed, followed by its output. It can throw to end the chapter. */
  readonly onFailure: (failure: string) => void;
}

/** The shortest and longest wait for a script that is off its schedule, µs. */
const POLL_US = { first: 20 * MS, most: 5 * SECOND };

/** The longest wait without a pause, µs. */
const TURN_US = 10 * SECOND;

/** The first and longest pause, and the limit, when waiting for a command that is slower than it was, µs. */
const LATE_US = { first: MS, most: SECOND, limit: 60 * SECOND };

/**
 * Plays timed actions on a paused cluster. A command goes on while later actions and slides follow,
 * as it did when it was recorded. One that was edited sends its extra requests as soon as it can.
 * If the cluster keeps a command waiting for longer than it did, all later times are postponed.
 */
export class Timetable {
  readonly #context: Context;
  readonly #signal: AbortSignal;
  readonly #closers = new Map<HeldWatch, () => Promise<void>>();
  #running: readonly Running[] = [];
  /** By how much the cluster's clock is ahead of the recorded times, µs. */
  #delay = 0;

  constructor(context: Context, signal: AbortSignal) {
    signal.addEventListener('abort', () => this.stop());
    this.#context = context;
    this.#signal = signal;
  }

  /** Starts an action; call `runUntil` with its first time before. Returns what it prints. */
  async start(action: TimedAction): Promise<ActionResult> {
    const { order, manifest, onFailure } = this.#context;
    const { run, apply, namespace = 'default', at } = action;
    if (!run && !apply) {
      const command = commandOf(action);
      // The page's transport would run the clock for a further page of a list.
      if (command.do === 'request' && action.request && !command.query?.['continue'])
        return this.#request(command);
      await order({ ask: 'command', command }).catch((error: Error & { code?: string }) => {
        this.#signal.throwIfAborted();
        // Like any other response of the API server, a refusal is part of what was recorded.
        if (error.code !== 'NotSwitched') onFailure(error.message);
      });
      return { output: '', calls: [] };
    }
    const named = Object.entries(action.files ?? {});
    const files = Object.fromEntries(
      await Promise.all(named.map(async ([name, id]) => [name, await manifest(id)] as const)),
    );
    const [text, now] = [run ?? (await manifest(apply!)), await this.#now()];
    const is = run ? 'line' : 'manifest';
    const script = new HeldScript({ is, text, namespace, files }, now, order);
    const running = { action, script, times: [...at] };
    this.#running = [...this.#running, running];
    await this.#sendScheduled(running, now);
    return script;
  }

  /** Runs the clock to an instant, and sends the requests that are due on the way. */
  async runUntil(end: Instant): Promise<void> {
    for (let poll = POLL_US.first; ; poll = Math.min(2 * poll, POLL_US.most)) {
      const now = await this.#now();
      await this.#sendUnscheduled(now);
      const [due] = this.#running
        .filter(({ times: [next] }) => next && next.at <= end.at)
        .sort((a, b) => a.times[0]!.at - b.times[0]!.at);
      const recorded = due?.times[0] ?? end;
      const next = this.#delay > 0 ? { at: recorded.at + this.#delay } : recorded;
      if (this.#running.some(isOffSchedule) && now + poll < next.at) {
        await this.#advance(now, { at: now + poll });
        await this.#context.pause?.();
        continue;
      }
      await this.#advance(now, next);
      if (!due) return this.#sendUnscheduled(Math.max(now, next.at));
      await this.#sendScheduled(due, Math.max(now, next.at));
    }
  }

  /** Ends the commands that are still running. */
  stop(): void {
    for (const { script } of this.#running) script.stop();
  }

  /** Sends a single request. Its response tells what `kubectl edit` or a button has changed. */
  #request({ do: _, ...request }: Extract<ClusterCommand, { do: 'request' }>): ActionResult {
    const calls: ObjectCall[] = [];
    this.#context.passive.request(request as KubeRequest).then(
      (response) => calls.push(...objectCall(request, response)),
      // The cluster was closed before it responded.
      () => undefined,
    );
    return { output: '', calls };
  }

  async #now(): Promise<number> {
    return Math.round((await this.#context.order({ ask: 'now' })) * MS);
  }

  async #advance(from: number, { at, events }: Instant): Promise<void> {
    const { order, pause } = this.#context;
    let now = from;
    for (; now + TURN_US < at; now += TURN_US) {
      await order({ ask: 'advance', us: TURN_US });
      await pause?.();
    }
    if (now > at || (now === at && events === 0)) return;
    if (!events) return void (await order({ ask: 'advance', us: at - now }));
    if (now < at) await order({ ask: 'advance', us: at - now - 1 });
    await order({ ask: 'step', n: events });
  }

  async #sendScheduled({ script, times, action }: Running, due: number): Promise<void> {
    times.shift();
    let now = due;
    let held = await script.peek(now);
    const isLate = (): boolean => !action.interrupted && !script.hasEnded && isWaiting(held);
    for (
      let us = LATE_US.first;
      isLate() && now - due < LATE_US.limit;
      us = Math.min(2 * us, LATE_US.most)
    ) {
      await this.#context.order({ ask: 'advance', us });
      now += us;
      held = await script.peek(now);
    }
    this.#delay += now - due;
    if (isLate()) {
      times.length = 0;
      this.#fail(action, script);
    } else if (held) await this.#send(script, held, now);
  }

  #fail({ run, apply, mayFail }: TimedAction, { output }: HeldScript): void {
    if (!mayFail) this.#context.onFailure(`${run ?? apply}\n${output}`.trim());
  }

  async #sendUnscheduled(now: number): Promise<void> {
    for (const { script, action } of this.#running.filter(isOffSchedule)) {
      const held = await script.peek(now);
      if (held && !isWaiting(held)) await this.#send(script, held, now);
      if (script.ok === false) this.#fail(action, script);
    }
    this.#running = this.#running.filter((r) => r.times.length > 0 || !r.script.hasEnded);
  }

  async #send(script: HeldScript, held: Held, now: number): Promise<void> {
    const { passive } = this.#context;
    script.take(held, now);
    if (held.is === 'request')
      return void passive.request(held.request).then(held.respond, () => script.stop());
    const { watch } = held;
    if (held.is === 'cancel') return this.#closers.get(watch)!();
    const open = new AbortController();
    const ended = passive.watch(watch.request, watch.deliver, open.signal);
    this.#closers.set(watch, () => {
      open.abort();
      return ended.then(watch.closed);
    });
  }
}

function isWaiting(held: Held | undefined): boolean {
  return !held || (held.is === 'cancel' && held.watch.isWanted());
}

function isOffSchedule({ times, action }: Running): boolean {
  return times.length === 0 && !action.interrupted;
}
