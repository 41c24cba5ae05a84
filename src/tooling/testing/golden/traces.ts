import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { GoldenKind } from './GoldenKind.ts';
import type { Clock, Found, Side } from './tracesCompare.ts';
import { NOISE_S, recordedClock, timelineDifference } from './tracesCompare.ts';
import { eventsDifference } from './tracesEvents.ts';
import type {
  RecordedChange,
  RecordedEvent,
  RecordedStep,
  TraceRecording,
} from './tracesFormat.ts';
import { lastOf } from './tracesFormat.ts';
import type { Replay } from './tracesAttempts.ts';
import { compareAttempts, storeMatches, summarizeMatches } from './tracesAttempts.ts';
import { RECORDED } from './tracesNames.ts';
import { SECOND_NAME, TracesWorld } from './TracesWorld.ts';
import { isWrite, timedSteps } from './tracesSteps.ts';

/** Kinds that every recording covers; other kinds count only if they occur in it. */
const ALWAYS = new Set(
  'Pod ReplicaSet Deployment StatefulSet DaemonSet Job CronJob ControllerRevision PodDisruptionBudget PersistentVolumeClaim ReplicationController HorizontalPodAutoscaler'.split(
    ' ',
  ),
);

/** A kubelet checks its Node every 10 s, so it reports at a random time in that period. */
const NODE_LOOK_S = 11;

/** Seconds after the end of a recording in which what it holds may still come. */
export const LATE_S = 3;

/** Kinds of which a recording shows only the objects it is about. */
export const NAMED = new Set(['Lease', 'Node', 'ConfigMap', 'Namespace']);

/** A recording says nothing of a Node that no step names. */
function isAboutNode(r: TraceRecording, name: string): boolean {
  const changed = r.timeline.some((c) => c.kind === 'Node' && c.name === name);
  return changed || r.events.some((e) => e.object === `Node/${name}`);
}

/** The changes of ours that a recording would hold. */
function relevant(
  r: TraceRecording,
  changes: readonly RecordedChange[],
  canon: (s: string) => string,
): readonly RecordedChange[] {
  const kinds = new Set(r.timeline.map((c) => c.kind));
  const names = new Set(r.timeline.map((c) => `${c.kind}/${RECORDED.text(c.name)}`));
  const disturbed = disturbedNodes(r);
  return changes.filter((c) => {
    if (isDisturbed(c, disturbed) || c.name.includes(SECOND_NAME)) return false;
    if (c.kind === 'Node' && !isAboutNode(r, c.name)) return false;
    if (NAMED.has(c.kind)) return names.has(`${c.kind}/${canon(c.name)}`);
    if (c.namespace && c.namespace !== r.namespace) return false;
    return kinds.has(c.kind) || ALWAYS.has(c.kind);
  });
}

/** Returns nodes that went silent because of scenarios recorded in parallel, not of a step. */
function disturbedNodes(r: TraceRecording): ReadonlySet<string> {
  const lost = r.events
    .filter((e) => e.reason === 'NodeNotReady' && e.object.startsWith('Node/'))
    .map((e) => e.object.slice('Node/'.length));
  const own = r.steps.map((s) => `${s['stop-node'] ?? ''} ${s.command ?? ''} ${s.reboot ?? ''}`);
  return new Set(lost.filter((n) => !own.some((s) => s.includes(n))));
}

function isDisturbed(c: RecordedChange, nodes: ReadonlySet<string>): boolean {
  return (c.kind === 'Node' || c.kind === 'Lease') && nodes.has(c.name);
}

const DELETION = new Set(['metadata.deletionTimestamp', 'metadata.deletionGracePeriodSeconds']);

/** Detects an eviction logged without its Pod: a kubelet deletes only with grace period 0. */
function isEviction(c: RecordedChange): boolean {
  const grace = c.diff?.['metadata.deletionGracePeriodSeconds'];
  return (
    c.did === 'delete' && c.actor?.startsWith('kubelet ') === true && Number(grace?.[1] ?? 0) > 0
  );
}

/**
 * Corrects actors taken from the audit log. No patch sets a deletion timestamp; where one seems to,
 * the recording swapped the deletion and the removal of the last finalizer.
 */
function corrected(recorded: readonly RecordedChange[]): readonly RecordedChange[] {
  const timeline = recorded.map((c) => (isEviction(c) ? { ...c, actor: null, did: null } : c));
  const swapped = timeline.filter(
    (c) =>
      c.did === 'patch' &&
      c.diff?.['metadata.deletionTimestamp'] &&
      Object.keys(c.diff).every((p) => DELETION.has(p)),
  );
  if (swapped.length === 0) return timeline;
  return timeline.map((c) => {
    const same = (x: RecordedChange): boolean => x.kind === c.kind && x.name === c.name;
    if (c.type === 'DELETED' && swapped.some(same)) return { ...c, actor: null, did: null };
    if (!swapped.includes(c)) return c;
    const end = timeline.find((x) => x.type === 'DELETED' && same(x));
    return { ...c, actor: end?.actor ?? null, did: end?.did ?? null };
  });
}

/** What happened when a recording's steps were played again. */
export interface Played extends Side {
  readonly events: readonly RecordedEvent[];
  /** The recording's steps that finished, each with its error. */
  readonly outcomes: ReadonlyMap<RecordedStep, string | undefined>;
}

/** Returns whether a recorded step failed. */
export function hasFailed(step: RecordedStep): boolean {
  return (step.exitCode ?? 0) !== 0 || (step.result ?? 'ok') !== 'ok';
}

/** Returns the first finished step whose outcome differs from the recorded one. */
function stepDifference({ outcomes }: Played): Found | undefined {
  for (const [step, error] of outcomes) {
    const failed = hasFailed(step);
    if ((error !== undefined) === failed || step.command?.startsWith('kubectl exec')) continue;
    const path = `step at ${step.t}s: ${step.command ?? JSON.stringify(step)}`;
    return { equal: false, path, expected: failed ? 'it fails' : 'it works', got: error ?? 'ok' };
  }
  return undefined;
}

/** Returns the first difference from a recording, apart from what varies between runs. */
export function traceDifference(r: TraceRecording, played: Played): Found | undefined {
  const lastT = lastOf(r);
  const { canon, clock } = played;
  const got = relevant(r, played.changes, (s) => canon.text(s));
  const disturbed = disturbedNodes(r);
  const recorded = r.events.filter(
    (e) => !isBoot(r, e) && !disturbed.has(e.object.replace('Node/', '')),
  );
  const elects = recorded.some((e) => e.reason === 'LeaderElection');
  const nodes = new Set(recorded.filter((e) => e.object.startsWith('Node/')).map((e) => e.reason));
  const eventsUntil = (end: number): Found | undefined => {
    const compared = played.events.filter((e) => {
      const own =
        (e.namespace ?? r.namespace) === r.namespace || (elects && e.reason === 'LeaderElection');
      if (!e.object.startsWith('Node/')) return own && e.t <= end;
      const isRecorded = nodes.has(e.reason) && isAboutNode(r, e.object.slice('Node/'.length));
      return isRecorded && e.t <= lastT + NODE_LOOK_S;
    });
    return eventsDifference(recorded, RECORDED, compared, { gotCanon: canon, lastT });
  };
  return (
    stepDifference(played) ??
    timelineDifference(
      {
        changes: corrected(r.timeline).filter((c) => isOwn(r, c) && !isDisturbed(c, disturbed)),
        canon: RECORDED,
        clock: recordedClock,
      },
      { changes: got, canon, clock },
      lastT,
    ) ??
    (eventsUntil(lastT + NOISE_S) && eventsUntil(lastT + 0.5))
  );
}

/** Returns whether an event registers an initial machine; its time is random. */
function isBoot(r: TraceRecording, e: TraceRecording['events'][number]): boolean {
  return e.reason === 'RegisteredNode' && r.nodes.some((n) => e.object === `Node/${n.name}`);
}

/** Returns false for Node changes by users of other scenarios, recorded in parallel. */
function isOwn(r: TraceRecording, c: RecordedChange): boolean {
  if (c.kind !== 'Node' || c.actor !== 'kubectl') return true;
  return r.steps.some((s) => s.command?.includes(c.name));
}

async function attempt(
  r: TraceRecording,
  world: TracesWorld,
  offsetUs: number,
): Promise<Found | undefined> {
  const zero = await world.prepare(offsetUs);
  const clock: Clock = (s) => {
    const at = parseRfc3339(s);
    return at === undefined ? undefined : (at - zero) / SECOND;
  };
  for (const step of timedSteps(r).filter(isWrite)) await world.play(step);
  const { changes, events, canon } = world.recorder.timeline;
  const played = { changes, events, canon, clock, outcomes: world.outcomes };
  const lastT = lastOf(r);
  await world.runTo(lastT + LATE_S);
  let found = traceDifference(r, played);
  if (found && !world.fault) {
    await world.runTo(lastT * 1.5 + 35);
    found = traceDifference(r, played);
  }
  if (!world.fault) return found;
  return { equal: false, path: 'engine', expected: 'no fault', got: world.fault };
}

function replayOf(json: unknown): Replay {
  const r = json as TraceRecording;
  return ({ seed, offsetUs }) => {
    const world = new TracesWorld(r, seed);
    return attempt(r, world, offsetUs).finally(() => world.close());
  };
}

/** Recordings of whole scenarios on a real cluster. */
export const TRACES_GOLDEN: GoldenKind = {
  kind: 'traces',
  areaOf: (name) => name.split('-')[0]!,
  runCase: (name, json) => compareAttempts(name, replayOf(json)),
  accept: (name, json) => storeMatches(name, replayOf(json)),
  summary: summarizeMatches,
};
