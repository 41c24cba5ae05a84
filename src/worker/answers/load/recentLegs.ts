import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { isPodTerminal } from '../../../engine/controllers/common/pods.ts';
import { PATIENCE_US } from '../../../engine/network/load/LoadRuns.ts';
import { endlessLoads } from '../../../engine/operations/endlessLoad.ts';
import { objectOfRow, rowKey } from '../../../protocol/gateways.ts';
import type { Leg } from '../../../protocol/load.ts';
import { GONE } from '../../../protocol/load.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { calledServices } from '../application/calledServices.ts';
import { API_SERVICE } from '../application/serviceFacts.ts';
import { gatewayBehind } from '../gateway/gatewayObjects.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import type { RecentCall } from '../../simulated/RecentCalls.ts';
import { RecentCalls } from '../../simulated/RecentCalls.ts';

/** A request that was under way when the load stopped makes further calls this long, µs. */
const TAIL_US = 500_000;

/** Finds the Pods and Services that have an address. */
class Addresses {
  readonly #pods = new Map<string, string>();
  readonly #nodePorts = new Map<number, string>();
  /** The Gateways, by the keys of their Services. */
  readonly gateways = new Map<string, string>();
  readonly #called: ReturnType<typeof calledServices>;

  constructor(objects: StoredObjects) {
    for (const o of objects.list('pods')) {
      const { spec, status } = o as Pod;
      const isOwn = !spec?.hostNetwork && !isPodTerminal(o as Pod);
      if (status?.podIP && isOwn) this.#pods.set(status.podIP, objectKey(o));
    }
    for (const o of objects.list('services')) {
      if (gatewayBehind(o)) this.gateways.set(objectKey(o), gatewayBehind(o));
      for (const { nodePort } of (o as Service).spec?.ports ?? [])
        if (nodePort) this.#nodePorts.set(nodePort, objectKey(o));
    }
    this.#called = calledServices(objects);
  }

  pod(ip: string): string {
    return this.#pods.get(ip) ?? '';
  }

  service(call: RecentCall): string {
    return this.#called(call) || (this.#nodePorts.get(call.port) ?? '');
  }
}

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

/** A call to a Gateway goes on from its listener to a route. */
function waysOf(c: RecentCall, at: Addresses): readonly Way[] {
  const way = wayOf(c, at);
  const { gateway, listener = '', route } = c.taken ?? {};
  if (!way || !route || way.via !== `Gateway/${gateway}`) return way ? [way] : [];
  return [way, { from: rowKey(way.via, listener), via: `HTTPRoute/${route}`, to: '' }];
}

/** Counts the calls of the last ten seconds by their way, without those of a load that was stopped. */
export function recentLegs(cluster: Cluster): readonly Leg[] {
  const { now } = cluster.sim;
  const calls = RecentCalls.of(cluster).all();
  if (calls.length === 0) return [];
  const addresses = new Addresses(storedObjects(cluster));
  const legs = new Map<string, { -readonly [K in keyof Leg]: Leg[K] }>();
  const { stoppedAt = -Infinity, pod } = endlessLoads(cluster)?.endless ?? {};
  // The load's sender, and the entrances, routes and Pods that its calls have reached.
  const loaded = new Set([pod ? `Pod/${pod.key}` : '']);
  const ways = calls.flatMap((call) => waysOf(call, addresses).map((way) => ({ call, way })));
  for (const { call, way } of ways) {
    // A controller's requests are no load, and a 404 from the API server is no failure.
    if (way.via === API_SERVICE) continue;
    const { at, verdict, gate } = call;
    if (at <= stoppedAt + TAIL_US && loaded.has(objectOfRow(way.from))) {
      loaded.add(way.via).add(way.to);
      continue;
    }
    const id = `${way.from} ${way.via} ${way.to}`;
    let leg = legs.get(id);
    if (!leg) {
      leg = { ...way, calls: 0, failed: 0, waiting: 0, gate, first: at, last: at };
      legs.set(id, leg);
    }
    leg.calls++;
    if (verdict === 'waiting' && now - at < PATIENCE_US) leg.waiting++;
    else if (verdict !== 'good') leg.failed++;
    leg.first = Math.min(leg.first, at);
    leg.last = Math.max(leg.last, at);
    leg.gate = gate;
  }
  return [...legs.values()];
}
