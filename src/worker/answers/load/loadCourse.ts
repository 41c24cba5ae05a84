import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { rank } from '../../../engine/network/load/LoadCall.ts';
import { PATIENCE_US } from '../../../engine/network/load/LoadRuns.ts';
import type { LoadSecond } from '../../../engine/network/load/loadSeconds.ts';
import { SECONDS_KEPT } from '../../../engine/network/load/loadSeconds.ts';
import { endlessLoads } from '../../../engine/operations/endlessLoad.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { recordedOutcome } from '../../../protocol/outcome.ts';
import type { LoadCourse, LoadPeriod, Percentiles } from '../../../protocol/load.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { RECENT_US } from '../../simulated/RecentCalls.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { endlessLoad } from './loadAnswer.ts';

/** A running load has a result at least this often, even if every call times out. */
const PAUSE_US = PATIENCE_US + 2 * SECOND;

/** Number of seconds whose calls give a point its percentiles. */
const SMOOTHED = 5;

/** Number of seconds at a period's end that a switch of the mode can disturb. */
const SWITCH_SECONDS = 2;

/** Approximate upper bound of the points of all periods. */
const POINTS_MAX = 100;

type Seconds = readonly LoadSecond[];
type Counts = LoadPeriod['failed'];

function percentiles(seconds: Seconds): Percentiles | undefined {
  const us = Array.from(Float64Array.from(seconds.flatMap((s) => s.us)).sort());
  return us.length > 0 ? { p50: rank(us, 50), p99: rank(us, 99) } : undefined;
}

function sums(counts: readonly LoadSecond['failed'][], nameOf: (key: string) => string): Counts {
  const all = new Map<string, number>();
  for (const [key, n] of counts.flatMap((c) => Object.entries(c)))
    all.set(nameOf(key), (all.get(nameOf(key)) ?? 0) + n);
  return [...all].sort(([a], [b]) => (a < b ? -1 : 1));
}

const total = (counts: Counts): number => counts.reduce((sum, [, n]) => sum + n, 0);

function failuresOf(seconds: Seconds): Counts {
  const counts = seconds.map((s) => s.failed);
  return sums(counts, (reason) => (reason.startsWith('HTTP') ? reason : recordedOutcome(reason)));
}

/** Splits seconds where the mode or keep-alive changed, or the load paused. */
function split(seconds: Seconds): readonly Seconds[] {
  const periods: LoadSecond[][] = [];
  for (const s of seconds) {
    const last = periods.at(-1)?.at(-1);
    const isSame = last?.mode === s.mode && last.keepAlive === s.keepAlive;
    if (isSame && s.at - last.at < PAUSE_US) periods.at(-1)!.push(s);
    else periods.push([s]);
  }
  return periods;
}

function pointsOf(seconds: Seconds, from: number, step: number): LoadPeriod['points'] {
  const points = [];
  for (let i = 0; i < seconds.length; i += step) {
    const { at } = seconds[i]!;
    if (at < from) continue;
    const end = i + step;
    const own = seconds.slice(i, end);
    const times = own.some((s) => s.us.length > 0)
      ? percentiles(seconds.slice(Math.max(0, end - Math.max(step, SMOOTHED)), end))
      : undefined;
    points.push({ at, times, failed: total(failuresOf(own)) });
  }
  return points;
}

function periodsOf(all: Seconds, now: number, nameOf: (ip: string) => string): LoadPeriod[] {
  const from = (all.at(-1)?.at ?? 0) - SECONDS_KEPT * SECOND;
  const step = Math.ceil(all.filter((s) => s.at >= from).length / POINTS_MAX);
  return split(all).map((seconds, i, periods) => {
    const { mode, keepAlive, at: since, syncUs } = seconds[0]!;
    const end = seconds.at(-1)!.at;
    const next = periods[i + 1]?.[0]!.at ?? now;
    // The calls that the switch to the next mode broke are plotted, but not held against this one.
    const isSwitched = i < periods.length - 1 && seconds.length > SWITCH_SECONDS;
    const recent = seconds
      .slice(0, isSwitched ? -SWITCH_SECONDS : undefined)
      .filter((s) => s.at > end - RECENT_US);
    const byPod = recent.map((s) => s.answered);
    const [answered, failed] = [sums(byPod, nameOf), failuresOf(recent)];
    return {
      mode,
      keepAlive,
      since,
      until: next - end < PAUSE_US ? next : end + SECOND,
      syncUs,
      times: percentiles(seconds),
      points: pointsOf(seconds, from, step),
      calls: total(answered) + total(failed),
      answered,
      failed,
    };
  });
}

/** Returns the sender of the endless load, or else the first client that still sends, or the last. */
function clientOf(cluster: Cluster, seconds: Seconds): string | undefined {
  const own = endlessLoads(cluster)?.endless?.source.ip;
  const sending = seconds.filter((s) => s.at > cluster.sim.now - PAUSE_US).map((s) => s.client);
  return sending.find((ip) => ip === own) ?? sending.sort()[0] ?? seconds.at(-1)?.client;
}

/** Returns the names of the Pods in some namespaces by their IPs. */
function podNames(objects: StoredObjects, namespaces: readonly string[]): Map<string, string> {
  const pods = [...new Set(namespaces)].flatMap((n) => objects.list('pods', n) as readonly Pod[]);
  return new Map(pods.map(({ status, metadata }) => [status?.podIP ?? '', metadata?.name ?? '']));
}

/** Returns the load on a Service (`default/web`) from one of its clients. */
export function loadCourse(cluster: Cluster, key: string): LoadCourse {
  const { now } = cluster.sim;
  const objects = storedObjects(cluster);
  const [namespace = '', name = ''] = key.split('/');
  const { spec } = (objects.get(`Service/${key}`) ?? {}) as Service;
  const host = spec?.clusterIP === 'None' ? `${name}.${namespace}` : spec?.clusterIP;
  const all = cluster.kernels
    .flatMap(({ loads }) => loads.state.seconds.values().filter((s) => s.host === host))
    .sort((a, b) => a.at - b.at);
  const ip = clientOf(cluster, all);
  const load = endlessLoad(cluster);
  const names = podNames(objects, ip ? [namespace, load?.pod.split('/')[0] || namespace] : []);
  const nameOf = (address: string): string => names.get(address) ?? address;
  const own = all.filter((s) => s.client === ip);
  const { metadata: old } = objects.get(`Pod/${namespace}/load-${name}`) ?? {};
  const isGenerator = old?.labels?.['app'] === `load-${name}` && !old.deletionTimestamp;
  return {
    now,
    load,
    client: ip ? nameOf(ip) : '',
    node: (ip && cluster.fabric.byPodIP(ip)?.name) ?? '',
    periods: periodsOf(own, now, nameOf),
    generator: isGenerator ? `load-${name}` : '',
  };
}
