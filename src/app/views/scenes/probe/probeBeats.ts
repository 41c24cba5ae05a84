import type {
  Membership,
  ProbeEvent,
  Probing,
  ReportedStatus,
} from '../../../../protocol/scenes.ts';
import type { SketchBeat } from '../stage/SketchBeat.ts';

type Step = 'probe' | 'failure' | 'kill' | 'backoff' | 'restart' | 'report' | 'out' | 'back';
type EventOf<W> = ProbeEvent & { readonly what: W };

/** One run of the container; the first has the number 1. */
export interface ContainerRun {
  readonly n: number;
  readonly is: 'running' | 'new' | 'unready' | 'killed' | 'ended';
}

/** What one beat of a probe draws. */
export interface ProbeBeat extends SketchBeat<Step> {
  /** The results: successes, the run of failures, and the first one after it. */
  readonly successes: number;
  readonly failures: number;
  readonly next: boolean | undefined;
  /** The newest result, if the beat shows a probe. */
  readonly knock: { readonly passed: boolean; readonly answer: string } | undefined;
  readonly containers: readonly ContainerRun[];
  /** What the API server has. */
  readonly status: ReportedStatus | undefined;
  readonly recorded: number;
  readonly membership: Membership | undefined;
  /** What the kubelet sends to the API server. */
  readonly sends: 'event' | 'status' | undefined;
  readonly waitUs: number;
}

const SUCCESSES_MAX = 2;

/** Finds events, and the state at each of them. Moments are indexes of the events. */
class Course {
  readonly facts: Probing;
  /** The moments of the failures, and the moment that ends them: a success, or the kill. */
  readonly failures: readonly number[];
  readonly end: number;
  readonly attempt: number;

  constructor(facts: Probing) {
    const { events, first } = facts;
    this.facts = facts;
    const ends = (e: ProbeEvent): boolean =>
      e.what === 'probed' ? e.passed : e.what === 'killed' && facts.type !== 'readiness';
    this.end = this.next(first, ends) ?? events.length;
    this.failures = [...events.keys()].filter(
      (i) => i >= first && i < this.end && events[i]!.what === 'probed',
    );
    this.attempt = this.last('probed', this.failures.at(-1)!)!.attempt;
  }

  /** Returns the moment of the first event after another that passes a test. */
  next(after: number, test: (e: ProbeEvent) => boolean): number | undefined {
    const found = this.facts.events.findIndex((e, i) => i > after && test(e));
    return found < 0 ? undefined : found;
  }

  /** Returns the newest event of a type up to a moment. */
  last<W extends ProbeEvent['what']>(what: W, at: number): EventOf<W> | undefined {
    return this.facts.events.findLast((e, i) => i <= at && e.what === what) as
      | EventOf<W>
      | undefined;
  }

  /** Returns the last moment before the kubelet's next action. */
  settled(at: number): number {
    const acts = (e: ProbeEvent): boolean => ['probed', 'killed', 'started'].includes(e.what);
    return (this.next(at, acts) ?? this.facts.events.length) - 1;
  }

  /** Returns the beat of a moment, with one running container. */
  beat(at: number, step: Step, says: string, count = 0): ProbeBeat {
    const {
      events,
      first,
      periodSeconds: period,
      failureThreshold: threshold,
      backOffs,
    } = this.facts;
    const results = (from: number, until: number): readonly EventOf<'probed'>[] =>
      events.slice(from, Math.max(from, until + 1)).filter((e) => e.what === 'probed');
    const before = results(0, first - 1).filter((e) => e.attempt === this.attempt);
    const isItsEvent = (e: ProbeEvent): boolean =>
      e.what === 'recorded' && e.at - events[at]!.at < 1e6;
    const newest = events.findLast((e, i) => i <= at && /probed|recorded/.test(e.what));
    const awaitsEvent = step === 'failure' && newest?.what === 'probed';
    const membership = this.last('listed', at)?.membership;
    const waitUs = step === 'backoff' ? this.last('waits', at)!.us : 0;
    const seconds = { seconds: waitUs / 1e6, longest: backOffs.at(-1)! / 1e6 };
    return {
      step,
      says,
      at: events[at]?.at,
      params: { period, threshold, count, service: membership?.service ?? '', ...seconds },
      successes: Math.min(
        SUCCESSES_MAX,
        before.length - 1 - before.findLastIndex((e) => !e.passed),
      ),
      failures: this.failures.filter((i) => i <= at).length,
      next: results(this.end, at)[0]?.passed,
      knock: this.last('probed', at),
      containers: [{ n: this.attempt + 1, is: 'running' }],
      status: this.last('reported', at)?.status,
      recorded: this.last('recorded', (awaitsEvent && this.next(at, isItsEvent)) || at)?.count ?? 0,
      membership,
      sends: ({ failure: 'event', report: 'status' } as const)[step as 'failure'],
      waitUs,
    };
  }
}

/** Returns the beats after the kubelet has killed the container. */
function afterKill(c: Course): readonly ProbeBeat[] {
  const { end, attempt } = c;
  const dead: ContainerRun = { n: attempt + 1, is: 'killed' };
  const idle = { knock: undefined, containers: [dead] };
  const started = c.next(end, (e) => e.what === 'started');
  const beats: ProbeBeat[] = [{ ...c.beat(end, 'kill', 'failures', c.failures.length), ...idle }];
  if (started === undefined)
    return [...beats, { ...c.beat(c.settled(end), 'report', 'ended'), ...idle }];
  const { events } = c.facts;
  const wait = events[end + 1]!;
  if (wait.what === 'waits' && events[started]!.at - wait.at >= wait.us) {
    const waited = c.next(
      end,
      (e) => e.what === 'reported' && e.status.status === 'CrashLoopBackOff',
    );
    const containers: ContainerRun[] = [{ n: attempt, is: 'ended' }, dead];
    const beat = c.beat(Math.min(waited ?? started, started - 1), 'backoff', 'waits');
    const isTold = beat.status?.status === 'CrashLoopBackOff';
    beats.push({ ...beat, ...idle, containers, sends: isTold ? 'status' : undefined });
  }
  const both = (is: ContainerRun['is']): readonly ContainerRun[] => [dead, { n: attempt + 2, is }];
  beats.push({ ...c.beat(started, 'restart', 'same'), ...idle, containers: both('new') });
  const had = c.last('reported', end)?.status.restarts ?? 0;
  const told = c.next(started, (e) => e.what === 'reported' && e.status.restarts > had);
  if (told === undefined) return beats;
  const probed = c.next(started, (e) => e.what === 'probed');
  const at = Math.max(told, probed ?? 0);
  const report = c.beat(at, 'report', 'restarts', c.last('reported', at)!.status.restarts);
  return [
    ...beats,
    { ...report, containers: both('running'), ...(probed === undefined && { knock: undefined }) },
  ];
}

/** Returns the beats of a readiness probe whose container is not ready from `from` on. */
function whileUnready(c: Course, from: number, wasReady: boolean): readonly ProbeBeat[] {
  const containers: ContainerRun[] = [{ n: c.attempt + 1, is: 'unready' }];
  // The first probe of a container can come before the report that it runs.
  const beats = wasReady
    ? [c.beat(from, 'failure', 'unready', c.facts.failureThreshold)]
    : [c.beat(Math.min(c.settled(from), c.end - 1), 'failure', 'start')];
  const last = Math.min(c.settled(c.failures.at(-1)!), c.end - 1);
  if (!wasReady && c.failures.length > 1)
    beats.push({ ...c.beat(last, 'report', 'never'), sends: undefined });
  const told = c.next(from, (e) => e.what === 'reported' && !e.status.isReady);
  if (wasReady && told !== undefined) beats.push(c.beat(told, 'report', 'unready'));
  const out = c.beat(
    wasReady ? Math.min(c.settled(c.failures.find((i) => i > from) ?? from), c.end - 1) : last,
    'out',
    'service',
  );
  if (out.membership?.isIn === false) beats.push(out);
  const unready = beats.map((beat) => ({ ...beat, containers }));
  const back = c.next(c.end, (e) => e.what === 'reported' && e.status.isReady);
  if (back === undefined) return unready;
  const passes = c.facts.events
    .slice(c.end, back)
    .filter((e) => e.what === 'probed' && e.passed).length;
  return [...unready, { ...c.beat(c.settled(back), 'back', 'ready', passes), sends: 'status' }];
}

/** Returns the beats of a run of failures. */
export function probeBeats(facts: Probing): readonly ProbeBeat[] {
  const { first, type, failureThreshold, events } = facts;
  const c = new Course(facts);
  const passing = c.beat(first - 1, 'probe', 'passes');
  const opening = passing.successes > 0 ? [passing] : [];
  if (type === 'readiness') {
    const wasReady = passing.status?.isReady === true;
    const from = wasReady ? c.failures[failureThreshold - 1] : first;
    if (from !== undefined) return [...opening, ...whileUnready(c, from, wasReady)];
  }
  const end = events[c.end]?.what;
  // Before the threshold the kubelet stops a container for another reason, such as a deletion.
  const isKilled = end === 'killed' && c.failures.length >= failureThreshold;
  return [
    ...opening,
    ...(failureThreshold > 1 || !isKilled ? [c.beat(first, 'failure', 'one')] : []),
    ...(isKilled ? afterKill(c) : []),
    ...(end === 'probed' ? [c.beat(c.end, 'back', 'reset')] : []),
  ];
}
