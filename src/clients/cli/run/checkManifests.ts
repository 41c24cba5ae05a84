import { isCompose } from '../../kubectl/manifest/isCompose.ts';
import { ASSUMED, ASSUMED_PROBE } from '../../../engine/api/core/pod/standIn.ts';
import type { Json } from '../../kubectl/print/read.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';
import type { ApplyResult, Cluster } from '../../library/api.ts';
import type { OpenedCluster } from '../../library/openCluster.ts';
import type { Availability } from './availability.ts';
import { availability, ownedBy, WORKLOAD_KINDS } from './availability.ts';
import { failureLog, isOutdated } from './failures.ts';
import { mistakeHints } from './mistakeHints.ts';
import type { PlacedProblem } from './placeProblems.ts';
import { placeProblems } from './placeProblems.ts';
import type { ManifestFile, Skipped } from './readManifests.ts';
import { longestDelay, waitOf } from './waiting.ts';
import { explainsHost, followsFromRejection } from '../../kubectl/apply/followsFromRejection.ts';
import { applyResult } from '../../library/openCluster.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { kindAndName } from '../../../protocol/keys.ts';
import { missingKeys, wouldCreate } from '../../../protocol/wouldCreate.ts';
import type { AppliedFrom, Hint } from './applyHints.ts';
import { applyHints } from './applyHints.ts';
import { skippedLines } from './readManifests.ts';

/** The result of `kubarium run`; `-o json` prints it. */
export interface Report {
  /** Is true when every object was accepted and every workload is available; with `strict`, also without problems. */
  readonly ok: boolean;
  /** Cluster time after the last apply. */
  readonly seconds: number;
  readonly hash: string;
  readonly objects: readonly (ApplyResult & { readonly file: string })[];
  readonly hints: readonly Hint[];
  readonly workloads: readonly WorkloadReport[];
  readonly problems: readonly PlacedProblem[];
  /** Hosts that a workload names and that are no Service. They may be optional. */
  readonly notCalled: readonly Readonly<Record<'workload' | 'host' | 'namedIn', string>>[];
  /** What the simulation left out of these manifests. */
  readonly notModelled: readonly string[];
  readonly skipped: readonly Skipped[];
}

/** One workload of the manifests. */
export interface WorkloadReport extends Availability {
  /** `Deployment/default/web` */
  readonly key: string;
  /** Columns of `kubectl get pods`. */
  readonly pods: readonly Readonly<Record<'name' | 'ready' | 'status' | 'restarts', string>>[];
  /** Warning events of the workload and of what it owns, as `Reason: message`. */
  readonly warnings: readonly string[];
  /** Is set when a stand-in ended with 0 in place of its code. */
  readonly isAssumed?: true;
  /** Is set when a probe passes only because what it checks is not modelled. */
  readonly isProbeAssumed?: true;
  /** Is set when it is available, but has a problem. */
  readonly hasProblem?: true;
  /** The last lines of a container that has failed. */
  readonly log?: readonly string[];
  /** Both are only for a workload that is not available and has no red problem. */
  readonly waitsFor?: string | undefined;
  /** The first whole minute at which it is available, or the last one that was tried. */
  readonly later?: { readonly seconds: number; readonly available: boolean };
}

/** The objects of the cluster at the end of the run. */
interface EndState {
  readonly objects: readonly Json[];
  readonly events: readonly Json[];
  /** Cells of `kubectl get pods` by uid. */
  readonly podCells: ReadonlyMap<string, readonly unknown[]>;
}

const uidOf = (o: Json): string => textAt(o, 'metadata.uid');
const keyOf = (o: Json): string =>
  ['kind', 'metadata.namespace', 'metadata.name'].map((p) => textAt(o, p)).join('/');

async function readEndState(cluster: Cluster): Promise<EndState> {
  const get = async (path: string, accept = 'application/json'): Promise<Json> => {
    const { status, body } = await cluster.request({ path, headers: { accept } });
    if (status !== 200) throw new Error(`GET ${path}: ${textAt(body, 'message')}`);
    return body;
  };
  const [table, events, ...lists] = await Promise.all([
    get('/api/v1/pods', 'application/json;as=Table;v=v1;g=meta.k8s.io'),
    get('/api/v1/events'),
    ...Object.values(WORKLOAD_KINDS).map(({ path }) => get(path)),
  ]);
  return {
    objects: Object.keys(WORKLOAD_KINDS).flatMap((kind, i) =>
      listAt(lists[i], 'items').map((o) => ({ kind, ...o })),
    ),
    events: listAt(events, 'items'),
    podCells: new Map(
      listAt(table, 'rows').map((r) => [textAt(r, 'object.metadata.uid'), r['cells'] as unknown[]]),
    ),
  };
}

function workloadReport(workload: Json, state: EndState, stableSince: number): WorkloadReport {
  const owned = ownedBy(workload, state.objects);
  const uids = new Set([workload, ...owned].map(uidOf));
  const events = state.events.filter((e) => uids.has(textAt(e, 'involvedObject.uid')));
  const isNoted = (text: string): boolean =>
    events.some((e) => e['reason'] === 'NotModelled' && textAt(e, 'message').includes(text));
  const warnings = events
    .filter(
      (e) =>
        e['type'] === 'Warning' &&
        e['reason'] !== 'NotModelled' &&
        !isOutdated(e, [workload, ...owned]),
    )
    .map((e) => `${textAt(e, 'reason')}: ${textAt(e, 'message').trim()}`);
  const pods = [...uids].flatMap((uid) => {
    const [name, ready = '', status = '', restarts = ''] =
      state.podCells.get(uid)?.map(String) ?? [];
    return name === undefined ? [] : [{ name, ready, status, restarts }];
  });
  return {
    key: keyOf(workload),
    ...availability(workload, owned, stableSince),
    pods,
    warnings: [...new Set(warnings)],
    ...(isNoted(ASSUMED) && { isAssumed: true }),
    ...(isNoted(ASSUMED_PROBE) && { isProbeAssumed: true }),
  };
}

/** Returns what the reports of the workloads that are not available gain from their logs. */
async function failureLogs(
  cluster: Cluster,
  workloads: readonly WorkloadReport[],
  objects: readonly Json[],
) {
  const logs = new Map<string, Pick<WorkloadReport, 'log'>>();
  for (const { key } of workloads.filter((w) => !w.available)) {
    const workload = objects.find((o) => keyOf(o) === key);
    const log = workload
      ? await failureLog(cluster, [workload, ...ownedBy(workload, objects)])
      : [];
    if (log.length > 0) logs.set(key, { log });
  }
  return logs;
}

async function applyAll(
  apply: OpenedCluster['apply'],
  files: readonly ManifestFile[],
  namespace: string,
): Promise<readonly AppliedFrom[]> {
  const results: AppliedFrom[] = [];
  for (const file of files)
    for (const result of await apply(file.text, namespace)) results.push({ ...result, file });
  return results;
}

function objectReport(result: AppliedFrom): Report['objects'][number] {
  const { name, text } = result.file;
  const message =
    result.key === '' && isCompose(text)
      ? `This is a Compose file. Run: kubarium convert ${name === 'STDIN' ? '-' : name} | kubarium run -`
      : result.message.replace(/\bSTDIN\b/g, () => name);
  return { file: name, ...applyResult(result), message };
}

function waitOn(finding: Finding, cause: AppliedFrom): string {
  const place = `${cause.file.name}:${applyResult(cause).line}`;
  for (const creator of cause.rejected ?? []) {
    const key = missingKeys(finding).find((one) => wouldCreate(creator, one));
    if (key)
      return `it needs the ${kindAndName(key)}, which an operator would create for the ${creator.kind} at ${place}`;
  }
  return `it needs an object that is missing because of the error at ${place}`;
}

/** Separates the problems to report from those that follow from a rejection, for which their workloads wait. */
function withoutConsequences(found: readonly Finding[], applied: readonly AppliedFrom[]) {
  const own: Finding[] = [];
  const waits = new Map<string, Pick<WorkloadReport, 'waitsFor'>>();
  for (const finding of found) {
    const cause = applied.find(({ rejected }) =>
      rejected?.some((object) => followsFromRejection(finding, object)),
    );
    if (!cause) own.push(finding);
    else if (finding.tone === 'red') {
      const waitsFor = waitOn(finding, cause);
      waits.set(finding.id === 'claim-cannot-bind' ? finding.other : finding.at, { waitsFor });
    }
  }
  return { own, waits };
}

const MINUTE_MS = 60_000;

/** How far a workload that waits is followed beyond the run and the delays of its probes. */
const AHEAD_MS = 10 * MINUTE_MS;
const AHEAD_MAX_MS = 60 * MINUTE_MS;

/** The end of a run: its time and its length in ms, and the last state of each object by key. */
interface End {
  readonly at: number;
  readonly ms: number;
  readonly lastSeen: Map<string, Json>;
}

/** Runs the cluster on until the workloads that wait are available. Returns what their reports gain. */
async function lookAhead(cluster: Cluster, keys: readonly string[], { at, ms, lastSeen }: End) {
  let objects = [...lastSeen.values()];
  const found = new Map<string, Pick<WorkloadReport, 'waitsFor' | 'later'>>();
  let ahead = AHEAD_MS;
  for (const key of keys) {
    const owned = ownedBy(lastSeen.get(key)!, objects);
    found.set(key, { waitsFor: waitOf(lastSeen.get(key)!, owned, at) });
    ahead = Math.max(ahead, AHEAD_MS + longestDelay(lastSeen.get(key)!, owned) * 1000);
  }
  const open = new Set(keys);
  for (let length = ms; open.size > 0 && length < ms + Math.min(ahead, AHEAD_MAX_MS);) {
    const step = MINUTE_MS - (length % MINUTE_MS);
    const now = await cluster.advance(step);
    length += step;
    objects = [...(await readEndState(cluster)).objects];
    for (const o of objects) lastSeen.set(keyOf(o), o);
    for (const key of open) {
      const workload = lastSeen.get(key)!;
      const { available } = availability(workload, ownedBy(workload, objects), now - length / 2);
      found.set(key, { ...found.get(key), later: { seconds: length / 1000, available } });
      if (available) open.delete(key);
    }
  }
  return found;
}

/** Returns the hosts that are no Service, unless a problem or a rejection already accounts for that. */
function optionalHosts(
  calls: ReturnType<OpenedCluster['calls']>,
  found: readonly Finding[],
  applied: readonly AppliedFrom[],
): Report['notCalled'] {
  const rejected = applied.flatMap((result) => result.rejected ?? []);
  return calls.flatMap(({ from, service, namedIn, missing }) => {
    const host = service.split('/')[2]!;
    const isKnown =
      found.some((f) => f.other === host) || rejected.some((o) => explainsHost(host, from, o));
    return missing?.isCalled === false && !isKnown ? { workload: from, host, namedIn } : [];
  });
}

interface CheckOptions {
  readonly ms: number;
  readonly namespace: string;
  /** A problem fails the check. */
  readonly strict?: boolean;
  readonly skipped?: readonly Skipped[];
}

/** Applies manifests, runs the cluster for `ms` of its time, and assesses their workloads. */
export async function checkManifests(
  { cluster, apply, findings, calls }: OpenedCluster,
  files: readonly ManifestFile[],
  { ms, namespace, strict = false, skipped = [] }: CheckOptions,
): Promise<Report> {
  // A Job with ttlSecondsAfterFinished may be gone at the end: its last state counts.
  const lastSeen = new Map<string, Json>();
  await cluster.watch('/apis/batch/v1/jobs?timeoutSeconds=100000', ({ object }) =>
    lastSeen.set(keyOf(object), object),
  );
  await cluster.request({
    method: 'POST',
    path: '/api/v1/namespaces',
    body: { metadata: { name: namespace } },
  });
  await cluster.advance('1s');
  const applied = await applyAll(apply, files, namespace);
  if (applied.length === 0)
    throw new Error(['error: no objects passed to apply', ...skippedLines(skipped)].join('\n'));
  const objects = applied.map(objectReport);
  const end = await cluster.advance(ms);
  const state = await readEndState(cluster);
  for (const o of state.objects) lastSeen.set(keyOf(o), o);
  const accepted = objects.filter((o) => o.verb !== 'failed');
  const workloads = [...new Set(accepted.map((o) => o.key))]
    .filter((key) => Object.hasOwn(WORKLOAD_KINDS, key.split('/')[0]!))
    .map((key): WorkloadReport => {
      const workload = lastSeen.get(key);
      if (workload) return workloadReport(workload, state, end - ms / 2);
      return { key, available: false, status: 'deleted', pods: [], warnings: [] };
    });
  const notModelled = state.events
    .filter((e) => e['reason'] === 'NotModelled')
    .map((e) => textAt(e, 'message'));
  const found = findings();
  const { own, waits } = withoutConsequences(found, applied);
  const problems = placeProblems(own, files, namespace);
  const hash = await cluster.hash();
  const notCalled = optionalHosts(calls(), found, applied);
  const logs = await failureLogs(cluster, workloads, state.objects);
  const isExplained = ({ key, pods }: WorkloadReport): boolean =>
    pods.length === 0 || found.some((f) => f.tone === 'red' && f.at === key);
  const waiting = workloads.filter((w) => !w.available && !isExplained(w)).map((w) => w.key);
  const ahead = await lookAhead(cluster, waiting, { at: end, ms, lastSeen });
  const works = accepted.length === objects.length && workloads.every((w) => w.available);
  return {
    ok: works && !(strict && problems.length > 0),
    seconds: ms / 1000,
    hash,
    objects,
    hints: [
      ...files.flatMap((f) => mistakeHints(f, applied)),
      ...applyHints(applied, namespace, problems),
    ],
    workloads: workloads.map((w) => ({
      ...w,
      ...logs.get(w.key),
      ...ahead.get(w.key),
      ...(!w.available && waits.get(w.key)),
      ...(w.available && own.some(({ at }) => at === w.key) && { hasProblem: true as const }),
    })),
    problems,
    notCalled,
    notModelled: [...new Set(notModelled)],
    skipped,
  };
}
