import type {
  Crossing,
  Headers,
  Station,
  WholeRequest,
} from '../../../../../protocol/wholeRequest.ts';
import type { Beat } from '../../../../base/stores/Scene.ts';
import { ipOf } from '../../path/steps.ts';
import { faultParams, legBeat } from '../legBeat.ts';

/** A beat, and the index of the station that the packet reaches in it. */
export interface NetworkStep {
  readonly beat: Beat;
  readonly reach: number;
  /** The packet travels out, its response travels back, or the picture rests. */
  readonly motion: 'out' | 'back' | 'none';
}

export function wireIndex({ stations }: Crossing): number {
  return stations.findIndex(({ kind }) => kind === 'wire');
}

/** Returns the packet as it was after a station, or after the last one that it passed. */
export function packetAt({ stations, sent }: Crossing, index: number): Headers {
  return stations.slice(0, index + 1).findLast(({ packet }) => packet)?.packet ?? sent;
}

/** Returns the index of the station at which a response that failed is marked; -1 without one. */
export function responseEnd(crossing: Crossing): number {
  const { stations, responseFault: fault } = crossing;
  if (!fault) return -1;
  const places: Partial<Record<typeof fault.cause, Station['kind']>> = {
    tunnel: 'ethernet',
    bridge: 'bridge',
    lost: 'wire',
  };
  const kind = places[fault.cause] ?? 'route';
  const index = stations.findLastIndex((s) => s.kind === kind && s.node === fault.node);
  return index >= 0 ? index : Math.max(0, wireIndex(crossing));
}

function paramsAt(crossing: Crossing, index: number) {
  const { from, to, ttl } = packetAt(crossing, index);
  const node = crossing.stations[index]?.node ?? '';
  return { node, target: crossing.nodes[1].name, from: ipOf(from), to: ipOf(to), ttl };
}

function routeCaption({ range, nextHop }: Extract<Station, { kind: 'route' }>, next?: Station) {
  if (next?.kind === 'bridge') return 'route.local';
  if (next?.kind === 'tunnel') return 'route.tunnel';
  if (range === 'default') return 'route.default';
  return nextHop.startsWith('via') ? 'route.via' : 'route.link';
}

function wireCaption({ via, node, packet }: Extract<Station, { kind: 'wire' }>) {
  if (via) return 'wire.via';
  if (node === '') return 'enter';
  return packet?.outer ? 'wire.vxlan' : 'wire';
}

/** Returns the beat that ends at a station, if one does. */
function beatAt(crossing: Crossing, station: Station, i: number): Beat | undefined {
  const { stations } = crossing;
  const [before, next] = [stations[i - 1], stations[i + 1]];
  const params = paramsAt(crossing, i);
  switch (station.kind) {
    case 'veth':
      return i === 1 ? legBeat('leave', 'leave', params) : undefined;
    case 'bridge':
      if (before?.kind === 'route') return undefined;
      if (before?.kind === 'nat') return legBeat('bridge', 'bridge.nat', params);
      return legBeat('bridge', next?.kind === 'veth' ? 'bridge.switch' : 'bridge', params);
    case 'nat':
      return next?.kind === 'bridge' ? undefined : legBeat('nat', 'nat', params);
    case 'proxy':
      return legBeat('proxy', 'proxy', params);
    case 'route':
      return legBeat('route', routeCaption(station, next), { ...params, range: station.range });
    case 'tunnel': {
      const name = before?.kind === 'route' ? 'wrap' : 'unwrap';
      return legBeat(name, name, params);
    }
    case 'wire':
      if (next?.kind === 'fault') return undefined;
      return legBeat(
        'wire',
        wireCaption(station),
        station.node ? params : paramsAt(crossing, i + 1),
      );
    default:
      return i === 0 && station.kind === 'ethernet' ? legBeat('wire', 'enter', params) : undefined;
  }
}

function summaryOf(crossing: Crossing) {
  const { stations, sent } = crossing;
  const wire = stations[wireIndex(crossing)];
  if (!wire) return stations.some(({ kind }) => kind === 'route') ? 'rest.routed' : 'rest.local';
  if (wire.packet?.outer) return 'rest.vxlan';
  const keepsSource = ipOf(packetAt(crossing, stations.length).from) === ipOf(sent.from);
  return keepsSource ? 'rest.routes' : 'rest.source';
}

function ending({ answer, ok, outcome }: WholeRequest, crossing: Crossing): readonly NetworkStep[] {
  const { stations, fault, responseFault } = crossing;
  const reach = stations.findLastIndex((s) => s.packet !== undefined || s.kind === 'fault');
  const cause = fault ?? responseFault;
  const params = { ...paramsAt(crossing, reach), answer, ...(cause && faultParams(cause)) };
  const step = (motion: NetworkStep['motion'], beat: Beat) => ({ beat, reach, motion });
  if (fault) {
    const caption = fault.cause === 'closed' ? 'refused' : 'fault';
    return [step('out', legBeat('fail', caption, params, 'failed'))];
  }
  const arrive = step('out', legBeat('arrive', 'arrive', params));
  if (responseFault)
    return [arrive, step('back', legBeat('fail', 'responseFault', params, 'failed'))];
  if (outcome === 'pending')
    return [arrive, step('none', legBeat('wait', 'pending', params, 'waiting'))];
  const trouble = answer ? 'rest.error' : 'rest.noHttp';
  return [
    arrive,
    step('back', legBeat('reply', 'reply', params)),
    step(
      'none',
      legBeat('result', ok ? summaryOf(crossing) : trouble, params, ok ? 'good' : 'failed'),
    ),
  ];
}

export function networkSteps(request: WholeRequest): readonly NetworkStep[] {
  const crossing = request.crossing!;
  const way = crossing.stations.flatMap((station, reach): NetworkStep[] => {
    const beat = station.packet && beatAt(crossing, station, reach);
    return beat ? [{ beat, reach, motion: 'out' }] : [];
  });
  return [...way, ...ending(request, crossing)];
}
