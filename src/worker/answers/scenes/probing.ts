import type { Probe } from '../../../engine/api/core/pod/containerFields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { backOffSteps } from '../../../engine/kubelet/BackOff.ts';
import { containerNamed } from '../../../engine/kubelet/podSpec.ts';
import { PROBE_TYPES, probeOf } from '../../../engine/kubelet/Prober.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { ProbeEvent, Probing } from '../../../protocol/scenes.ts';
import type { ObjectSource } from '../../read/ObjectSource.ts';
import { StoredObjects } from '../../read/StoredObjects.ts';
import { workloadName } from '../../read/workloadOf.ts';
import { containerIn } from '../../rows/eventRow.ts';
import type { Run } from '../../run/Run.ts';
import { EtcdSource } from '../../simulated/EtcdSource.ts';
import { replayAround } from '../failover/replayAround.ts';
import type { EventObject, Probed } from './ProbeRecorder.ts';
import { failedProbe, ProbeRecorder } from './ProbeRecorder.ts';

/**
 * Names the failures of a probe by one of its Events (`default/web.18a2`) and a time during them or
 * their consequences. Without an Event, it is the newest failure in the cluster.
 */
interface ProbeQuestion {
  readonly event?: string;
  readonly at?: number;
}

/** The successes that are read before the first failure. */
const SUCCESSES = 2;
/** A replay begins at most this long before the question's time. */
const BEFORE_MAX_US = 900 * SECOND;
/** The time in which a status reaches the API server and the EndpointSlices. */
const SPREAD_US = 2 * SECOND;
/** Failures of a readiness probe are followed for this long, as far as the run has gone. */
const UNREADY_MAX_US = 120 * SECOND;

function actionText({ exec, httpGet, tcpSocket, grpc }: Probe): string {
  if (httpGet) return `GET ${httpGet.port === 80 ? '' : `:${httpGet.port}`}${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP :${tcpSocket.port}`;
  return grpc ? `gRPC :${grpc.port}` : (exec?.command ?? []).join(' ');
}

/** Returns the probe that an Event is about, with the time of the Event's last failure. */
function probedBy(
  source: ObjectSource,
  name: string | undefined,
): (Probed & { readonly at: number }) | undefined {
  const event = source
    .entries('events', name ?? '')
    .filter((e) => failedProbe(e.object as EventObject))
    .toSorted((a, b) => b.revision - a.revision)[0]?.object as EventObject | undefined;
  const { namespace, name: podName, fieldPath = '' } = event?.involvedObject ?? {};
  const pod = source.entry('pods', `${namespace}/${podName}`)?.object as Pod | undefined;
  const container = containerIn(fieldPath);
  const type = event && PROBE_TYPES.find((t) => t === failedProbe(event));
  const spec = pod && containerNamed(pod, container);
  const probe = spec && type && probeOf(spec, type);
  // Timestamps have whole seconds.
  const at = (parseRfc3339(event?.lastTimestamp ?? '') ?? 0) + SECOND;
  return probe && { pod, container, type, probe, at };
}

/** Returns the index of the first failure of the last run of failures up to a time, or -1. */
function firstFailure(events: readonly ProbeEvent[], at: number): number {
  let first = events.findLastIndex((e) => e.what === 'probed' && !e.passed && e.at <= at);
  for (let i = first - 1; i >= 0; i--) {
    const e = events[i]!;
    if (e.what === 'killed' || (e.what === 'probed' && e.passed)) break;
    if (e.what === 'probed') first = i;
  }
  return first;
}

/** Returns the time until which the events after a first failure must be followed, as far as they show. */
function endOf(events: readonly ProbeEvent[], { pod, probe, type }: Probed, head: number): number {
  const period = (probe.periodSeconds ?? 10) * SECOND;
  const killed = events.findIndex((e) => e.what === 'killed');
  const passed = events.findIndex((e) => e.what === 'probed' && e.passed);
  const failing = events[0]!.at + (probe.failureThreshold ?? 3) * period + SPREAD_US;
  if (passed >= 0 && (killed < 0 || passed < killed)) {
    const needed = type === 'readiness' ? (probe.successThreshold ?? 1) : 1;
    return events[passed]!.at + (needed - 1) * period + SPREAD_US;
  }
  if (type === 'readiness') return Math.max(failing, Math.min(head, failing + UNREADY_MAX_US));
  const grace =
    probe.terminationGracePeriodSeconds ?? pod.spec?.terminationGracePeriodSeconds ?? 30;
  if (killed < 0) return failing + grace * SECOND;
  const later = events.slice(killed);
  const started = later.find((e) => e.what === 'started');
  if (started) return started.at + period + SPREAD_US;
  // The kubelet notices the end of a back-off at its next sync.
  const wait = later.find((e) => e.what === 'waits')?.us ?? 0;
  return later[0]!.at + wait + 90 * SECOND;
}

/** Replays from a time on. Returns undefined if the failures may have begun before it. */
function record(
  run: Run,
  of: Probed,
  { from, at, isLast }: { from: number; at: number; isLast: boolean },
) {
  const copy = replayAround(run, from, Infinity);
  if (!copy.cluster.machines.some((m) => m.name === of.pod.spec?.nodeName)) return undefined;
  const recorder = new ProbeRecorder(copy.cluster, of);
  const { events } = recorder;
  while (copy.step(at)) recorder.read();
  const first = firstFailure(events, at);
  if (first < 0) return undefined;
  const before = events.slice(0, first);
  const isNew = before.some((e) => e.what === 'started' && e.at > from);
  if (!isLast && !isNew && before.filter((e) => e.what === 'probed').length < SUCCESSES)
    return undefined;
  const head = Math.max(run.cluster.sim.now, run.past().until);
  for (let known = 0, until = 0; ; recorder.read()) {
    if (known < events.length) until = endOf(events.slice(first), of, head);
    known = events.length;
    if (!copy.step(until)) return { events, first };
  }
}

/** Replays a run of failures of a probe on a copy of the cluster; undefined if there is none. */
export function probing(run: Run, question: ProbeQuestion): Probing | undefined {
  // At the hop of its first failure, the Event is still on its way.
  const ahead =
    question.at === undefined ? run : replayAround(run, question.at + SPREAD_US, Infinity);
  const source = new EtcdSource(ahead.cluster);
  const of = probedBy(source, question.event);
  if (!of) return undefined;
  const { pod, probe, type } = of;
  const { periodSeconds = 10, failureThreshold = 3 } = probe;
  const at = question.at ?? of.at;
  const created = parseRfc3339(pod.metadata?.creationTimestamp ?? '') ?? 0;
  const earliest = Math.max(created, at - BEFORE_MAX_US);
  for (let span = (failureThreshold + SUCCESSES + 1) * periodSeconds * SECOND; ; span *= 4) {
    const from = Math.max(earliest, at - span);
    const found = record(run, of, { from, at, isLast: from === earliest });
    if (!found && from > earliest) continue;
    return (
      found && {
        namespace: pod.metadata!.namespace!,
        pod: pod.metadata!.name!,
        workload: workloadName(new StoredObjects(source), pod),
        node: pod.spec!.nodeName!,
        ip: pod.status?.podIP ?? '',
        type,
        action: actionText(probe),
        periodSeconds,
        failureThreshold,
        backOffs: backOffSteps(),
        ...found,
      }
    );
  }
}
