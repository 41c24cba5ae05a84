import { parseRfc3339 } from '../../engine/sim/rfc3339.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { GoldenKind, GoldenResult } from './GoldenKind.ts';
import type { Clock, Found } from './tracesCompare.ts';
import { recordedClock, timelineDifference } from './tracesCompare.ts';
import { eventsDifference } from './tracesEvents.ts';
import type { RecordedChange, TraceRecording } from './tracesFormat.ts';
import { RECORDED } from './tracesNames.ts';
import { SECOND_NAME, TracesWorld } from './TracesWorld.ts';
import { playedSteps } from './tracesSteps.ts';

/** A replay makes its own random choices, so at least one of these seeds must match. */
const SEEDS = Array.from({ length: 24 }, (_, i) => i + 1);

/** Kinds that every recording covers; other kinds count only if they occur in it. */
const ALWAYS = new Set(
  'Pod ReplicaSet Deployment StatefulSet DaemonSet Job CronJob ControllerRevision PodDisruptionBudget PersistentVolumeClaim ReplicationController HorizontalPodAutoscaler'.split(
    ' ',
  ),
);

/** A kubelet checks its Node every 10 s, so it reports at a random time in that period. */
const NODE_LOOK_S = 11;

/** Kinds of which a recording shows only the objects it is about. */
const NAMED = new Set(['Lease', 'Node', 'ConfigMap', 'Namespace']);

/** The changes of ours that a recording would hold. */
function relevant(
  r: TraceRecording,
  changes: readonly (RecordedChange & { namespace: string })[],
  canon: (s: string) => string,
): readonly RecordedChange[] {
  const kinds = new Set(r.timeline.map((c) => c.kind));
  const names = new Set(r.timeline.map((c) => `${c.kind}/${RECORDED.text(c.name)}`));
  const disturbed = disturbedNodes(r);
  return changes.filter((c) => {
    if (isDisturbed(c, disturbed) || c.name.includes(SECOND_NAME)) return false;
    if (NAMED.has(c.kind)) return names.has(`${c.kind}/${canon(c.name)}`);
    if (c.namespace !== '' && c.namespace !== r.namespace) return false;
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

/** Returns the first finished step whose outcome differs from the recorded one. */
function stepDifference(world: TracesWorld): Found | undefined {
  for (const [step, error] of world.outcomes) {
    const failed = (step.exitCode ?? 0) !== 0 || (step.result ?? 'ok') !== 'ok';
    if ((error !== undefined) === failed || step.command?.startsWith('kubectl exec')) continue;
    const path = `step at ${step.t}s: ${step.command ?? JSON.stringify(step)}`;
    return { equal: false, path, expected: failed ? 'it fails' : 'it works', got: error ?? 'ok' };
  }
  return undefined;
}

function compare(r: TraceRecording, world: TracesWorld, clock: Clock): Found | undefined {
  const lastT = lastOf(r);
  const { recorder } = world;
  const got = relevant(r, recorder.changes, (s) => recorder.canon.text(s));
  const disturbed = disturbedNodes(r);
  const recorded = r.events.filter(
    (e) => !isBoot(r, e) && !disturbed.has(e.object.replace('Node/', '')),
  );
  const elects = recorded.some((e) => e.reason === 'LeaderElection');
  const nodes = new Set(recorded.filter((e) => e.object.startsWith('Node/')).map((e) => e.reason));
  const compared = recorder.events.filter((e) => {
    const own = e.namespace === r.namespace || (elects && e.reason === 'LeaderElection');
    if (!e.object.startsWith('Node/')) return own && e.t <= lastT + 0.5;
    return nodes.has(e.reason) && e.t <= lastT + NODE_LOOK_S;
  });
  return (
    stepDifference(world) ??
    timelineDifference(
      {
        changes: corrected(r.timeline).filter((c) => isOwn(r, c) && !isDisturbed(c, disturbed)),
        canon: RECORDED,
        clock: recordedClock,
      },
      { changes: got, canon: recorder.canon, clock },
      lastT,
    ) ??
    eventsDifference(recorded, RECORDED, compared, { gotCanon: recorder.canon, lastT })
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

function lastOf(r: TraceRecording): number {
  return Math.max(
    0,
    ...r.timeline.map((c) => c.t),
    ...r.events.map((e) => e.t),
    ...r.steps.map((s) => s.t),
  );
}

async function attempt(r: TraceRecording, world: TracesWorld): Promise<Found | undefined> {
  const zero = await world.prepare();
  const clock: Clock = (s) => {
    const at = parseRfc3339(s);
    return at === undefined ? undefined : (at - zero) / SECOND;
  };
  for (const step of playedSteps(r)) await world.play(step);
  const lastT = lastOf(r);
  await world.runTo(lastT + 3);
  let found = compare(r, world, clock);
  if (found && !world.fault) {
    await world.runTo(lastT * 1.5 + 35);
    found = compare(r, world, clock);
  }
  if (!world.fault) return found;
  return { equal: false, path: 'engine', expected: 'no fault', got: world.fault };
}

/** Recordings of whole scenarios on a real cluster. */
export const TRACES_GOLDEN: GoldenKind = {
  kind: 'traces',
  areaOf: (name) => name.split('-')[0]!,
  async runCase(_name, json): Promise<GoldenResult> {
    const r = json as TraceRecording;
    let first: Found | undefined;
    for (const seed of SEEDS) {
      const world = new TracesWorld(r, seed);
      const found = await attempt(r, world).finally(() => world.close());
      if (!found) return { equal: true };
      first ??= found;
    }
    return first!;
  },
};
