import { Timer } from '../kit/Timer.ts';
import { pageClock } from '../kit/pageClock.ts';
import { readCluster, useCluster } from '../stores/clusterStore.ts';
import { reportFailure, wasLeft } from '../stores/failureStore.ts';
import { onPermission } from '../stores/permissions.ts';
import { usePlayback } from '../stores/playback.ts';
import { type TimeView, useTime } from '../stores/timeStore.ts';

/** A question that is repeated. */
export interface Asking {
  /** Asks at once, or after the answer that is under way. */
  readonly refresh: () => void;
  /** Asks once the rest after the last answer is over. */
  readonly refreshSoon: () => void;
  /** Ends the asking, and drops the answer that is under way. */
  readonly stop: () => void;
}

interface Options {
  /** The rest after an answer in ms, or a function of how long that answer took. */
  readonly restMs?: number | ((tookMs: number) => number);
  /** Asks again soon whenever the cluster may have changed, and at once after a seek. */
  readonly followsCluster?: boolean;
  /** Does the same whenever the clock has moved, for an answer that changes with time alone. */
  readonly followsClock?: boolean | (() => boolean);
  /** Is not asked during `holdAsking`, because the answer would describe half of an Apply. */
  readonly waitsForApply?: boolean;
  /** Handles an error of `ask` or `take`. By default it is reported to the user. */
  readonly fail?: (error: unknown) => void;
}

/** The `refresh` of each question that is due after its rest. */
const resting = new Set<() => void>();

/** Asks every question that only waits for the end of its rest. */
export function endRests(): void {
  for (const refresh of resting) refresh();
}

/** The questions that wait for an Apply, while there is one to wait for. */
let held: Set<() => void> | undefined;

/** Holds back the questions that wait for an Apply, until the release or until the clock is paused. */
export function holdAsking(): () => void {
  const own = (held ??= new Set());
  const release = (): void => {
    unsubscribe();
    if (held === own) held = undefined;
    for (const ask of own) ask();
    own.clear();
  };
  const unsubscribe = usePlayback.subscribe(({ playing }) => playing || release());
  if (!usePlayback.getState().playing) release();
  return release;
}

/** Returns whether a frame may have changed an answer. */
function outdates(time: TimeView, was: TimeView, followsClock: Options['followsClock']): boolean {
  if (time.now === was.now && time.unchanged === was.unchanged) return false;
  return !time.unchanged || (typeof followsClock === 'function' ? followsClock() : !!followsClock);
}

/**
 * Asks the worker now and on each refresh, with one question in flight. An answer from before a seek
 * or from a replaced cluster is dropped and asked for again, so `ask` only reads and `take` writes.
 * Hiding or revealing causes changes the answers, so it also refreshes.
 */
export function repeatAsking<T>(
  ask: () => Promise<T>,
  take: (answer: T) => void,
  { restMs = 0, followsCluster, followsClock, waitsForApply, fail = reportFailure }: Options = {},
): Asking {
  const rest = new Timer(pageClock);
  let state: 'idle' | 'asking' | 'stopped' = 'idle';
  let wanted: 'now' | 'soon' | undefined;
  const isStopped = (): boolean => state === 'stopped';

  async function askOnce(): Promise<void> {
    const { epoch } = readCluster();
    const askedAt = pageClock.now();
    try {
      const answer = await ask();
      if (epoch !== readCluster().epoch) wanted = 'now';
      else if (!isStopped()) take(answer);
    } catch (error) {
      if (wasLeft(error)) wanted = 'now';
      else if (!isStopped()) fail(error);
    }
    if (isStopped()) return;
    state = 'idle';
    const ms = typeof restMs === 'number' ? restMs : restMs(pageClock.now() - askedAt);
    if (ms > 0) rest.set(askIfDue, ms);
    askIfDue();
  }

  function askIfDue(): void {
    if (state !== 'idle' || !wanted) return;
    if (waitsForApply && held) return void held.add(askIfDue);
    if (wanted === 'soon' && rest.running) return void resting.add(refresh);
    resting.delete(refresh);
    state = 'asking';
    wanted = undefined;
    rest.clear();
    void askOnce();
  }

  function refresh(): void {
    wanted = 'now';
    askIfDue();
  }

  function refreshSoon(): void {
    wanted ??= 'soon';
    askIfDue();
  }

  const subscriptions =
    followsCluster || followsClock
      ? [
          useTime.subscribe((now, was) => outdates(now, was, followsClock) && refreshSoon()),
          useCluster.subscribe(({ epoch }, was) => epoch !== was.epoch && refresh()),
        ]
      : [];
  subscriptions.push(onPermission('seeCauses', refresh));

  function stop(): void {
    state = 'stopped';
    resting.delete(refresh);
    rest.clear();
    for (const unsubscribe of subscriptions) unsubscribe();
  }

  refresh();
  return { refresh, refreshSoon, stop };
}
