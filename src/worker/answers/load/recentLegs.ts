import type { Cluster } from '../../../engine/Cluster.ts';
import { PATIENCE_US } from '../../../engine/network/load/LoadRuns.ts';
import { endlessLoads } from '../../../engine/operations/endlessLoad.ts';
import { objectOfRow, rowKey } from '../../../protocol/gateways.ts';
import type { FailedCalls, FailureCause, Leg } from '../../../protocol/load.ts';
import { GONE } from '../../../protocol/load.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import type { RecentCall } from '../../simulated/RecentCalls.ts';
import { isAtNodeOff, RecentCalls } from '../../simulated/RecentCalls.ts';
import { API_SERVICE } from '../application/serviceFacts.ts';
import { Addresses } from './Addresses.ts';

/** A request that was under way when the load stopped makes further calls this long, µs. */
const TAIL_US = 500_000;

type Way = Pick<Leg, 'from' | 'via' | 'to'>;

/** Returns a call's way; undefined if it is not from a Pod or from outside, or passes no Service. */
function wayOf(c: RecentCall, at: Addresses): Way | undefined {
  const to = at.pod(c.endpoint);
  if (c.forwarded)
    return { from: `Ingress/${c.forwarded.ingress}`, via: `Service/${c.forwarded.service}`, to };
  if (c.passedOn) {
    const { route, rule = 0, service } = c.passedOn;
    return { from: rowKey(`HTTPRoute/${route}`, rule), via: `Service/${service}`, to };
  }
  const from = at.pod(c.source.ip) || (c.source.from === 'pod' ? GONE : '');
  if (from === '' && c.source.from !== 'outside') return undefined;
  if (c.received) return { from, via: `Ingress/${c.received.ingress}`, to: '' };
  const via = at.service(c);
  const gateway = at.gateways.get(via);
  if (gateway) return { from, via: gateway, to: '' };
  return via === '' ? undefined : { from, via, to };
}

/** A call on one of its ways. */
interface Passage {
  readonly call: RecentCall;
  readonly way: Way;
  /** It went on to another way, which has its failure if it failed. */
  readonly isThrough?: boolean;
}

/** A call to a Gateway goes on from its listener to a route. */
function passagesOf(call: RecentCall, at: Addresses): readonly Passage[] {
  const way = wayOf(call, at);
  const { gateway, listener = '', route } = call.taken ?? {};
  if (!way || !route || way.via !== `Gateway/${gateway}`) return way ? [{ call, way }] : [];
  const toRoute = { from: rowKey(way.via, listener), via: `HTTPRoute/${route}`, to: '' };
  return [
    { call, way, isThrough: true },
    { call, way: toRoute },
  ];
}

function hasFailed({ verdict, at }: RecentCall, now: number): boolean {
  return verdict === 'waiting' ? now - at >= PATIENCE_US : verdict === 'failed';
}

/**
 * A call that an Ingress has received counts for that Ingress. If others have failed at the Service
 * of its controller, it counts there too, or all calls to that Service would seem to fail.
 */
function controllerPassages(all: readonly Passage[], at: Addresses, now: number): Passage[] {
  const failing = new Set(all.flatMap(({ call, way }) => (hasFailed(call, now) ? way.via : [])));
  return all.flatMap(({ call, way: { from } }) => {
    const via = call.received ? at.service(call) : '';
    const way = { from, via, to: at.pod(call.endpoint) };
    return failing.has(via) ? { call: { ...call, verdict: 'good' as const }, way } : [];
  });
}

/** Leaves out a controller's requests to the API server, and the calls of a load that was stopped. */
function ofRunningLoads(cluster: Cluster, all: readonly Passage[]): readonly Passage[] {
  const { stoppedAt = -Infinity, pod } = endlessLoads(cluster)?.endless ?? {};
  // The load's sender, and the entrances, routes and Pods that its calls have reached.
  const loaded = new Set([pod ? `Pod/${pod.key}` : '']);
  return all.filter(({ call, way }) => {
    if (way.via === API_SERVICE) return false;
    const isStopped = call.at <= stoppedAt + TAIL_US && loaded.has(objectOfRow(way.from));
    if (isStopped) loaded.add(way.via).add(way.to);
    return !isStopped;
  });
}

function causeOf({ call, way }: Passage, at: Addresses, cluster: Cluster): FailureCause {
  const { end, gate, endpoint } = call;
  if (gate !== '') return 'policy';
  if (end?.end === 'lost' && end.machine !== '') return isAtNodeOff(cluster, end) ? 'off' : 'lost';
  if ((end?.end === 'pod' || end?.end === 'unreachable') && at.isGone(endpoint)) return 'gone';
  if (way.to === '') return at.isEmpty(way.via) ? 'empty' : 'other';
  return end?.end === 'dropped' ? 'other' : 'pod';
}

/** Returns the failures of one way. `gate` is that of its last call. */
function failuresOf(
  failed: readonly Passage[],
  gate: Leg['gate'],
  at: Addresses,
  cluster: Cluster,
): readonly FailedCalls[] {
  const all = new Map<string, FailedCalls>();
  for (const passage of failed) {
    const { end, judgedAt = Infinity, hasBackendCall } = passage.call;
    if (passage.isThrough || hasBackendCall) continue;
    const found = causeOf(passage, at, cluster);
    const cause = found === 'policy' && gate === '' ? 'other' : found;
    const node = end?.end === 'lost' ? end.machine : '';
    const { calls = 0, last = 0 } = all.get(`${cause} ${node}`) ?? {};
    const failedAt = Math.min(judgedAt, passage.call.at + PATIENCE_US);
    all.set(`${cause} ${node}`, { cause, node, calls: calls + 1, last: Math.max(last, failedAt) });
  }
  return [...all.values()];
}

/** Counts the calls of the last ten seconds by their way, without those of a load that was stopped. */
export function recentLegs(cluster: Cluster): readonly Leg[] {
  const { now } = cluster.sim;
  const calls = RecentCalls.of(cluster).all();
  if (calls.length === 0) return [];
  const at = new Addresses(storedObjects(cluster));
  const passages = ofRunningLoads(
    cluster,
    calls.flatMap((call) => passagesOf(call, at)),
  );
  const all = [...passages, ...controllerPassages(passages, at, now)];
  const byWay = new Map<string, Passage[]>();
  for (const passage of all.sort((a, b) => a.call.at - b.call.at)) {
    const { from, via, to } = passage.way;
    const id = `${from} ${via} ${to}`;
    if (!byWay.has(id)) byWay.set(id, []);
    byWay.get(id)!.push(passage);
  }
  return [...byWay.values()].map((own) => {
    const { gate, at: last } = own.at(-1)!.call;
    const failed = own.filter(({ call }) => hasFailed(call, now));
    return {
      ...own[0]!.way,
      calls: own.length,
      failed: failed.length,
      waiting: own.filter(({ call }) => call.verdict !== 'good').length - failed.length,
      failures: failuresOf(failed, gate, at, cluster),
      gate,
      first: own[0]!.call.at,
      last,
    };
  });
}
