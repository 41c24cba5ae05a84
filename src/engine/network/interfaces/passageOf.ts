import { gatewayOf } from '../cni/hostLocal.ts';
import type { Fabric } from '../path/Fabric.ts';
import type { Flight, Hop } from '../path/Flight.ts';
import { DEFAULT_TTL } from '../path/Flight.ts';
import { isOnBridge } from '../path/forwarding.ts';
import { BRIDGE, ETHERNET, macOf, NO_MAC, TUNNEL, vethName } from './addresses.ts';
import type { Frame, Sighting } from './Sighting.ts';

function frameOf({ at, machine, packet, ttl }: Hop, source: string, destination: string) {
  return { at, machine, pod: '', packet, ttl, macs: [source, destination] } as const;
}

/** Whether a packet went from one Pod to another without being routed. */
function wasSwitched({ hops }: Flight): boolean {
  const [out, into] = hops.filter((hop) => hop.place === 'veth');
  return into !== undefined && into.ttl === out!.ttl;
}

function leavingPod(fabric: Fabric, hop: Hop, flight: Flight): readonly Sighting[] {
  const m = fabric.byName(hop.machine)!;
  const { src, dst } = hop.packet;
  const isDirect = isOnBridge(m, dst);
  // The Pod's ARP request gets no reply, so the packet is never sent.
  if (isDirect && flight.end.end === 'unreachable') return [];
  const frame = frameOf(
    hop,
    macOf('pod', src),
    macOf('pod', isDirect ? dst : gatewayOf(m.cni.state.podCIDR)),
  );
  const at = hop.at + hop.costUs;
  const packet = flight.atBridge ?? hop.packet;
  const isSwitched = isDirect || wasSwitched(flight);
  // A bridge hands a frame to the other port first, and then a copy to its own interface.
  const bridgeAt = isSwitched ? flight.us : at;
  return [
    { ...frame, pod: src, device: ETHERNET, direction: 'Out' },
    { ...frame, at, device: vethName(src), direction: 'P' },
    {
      ...frame,
      at: bridgeAt,
      device: BRIDGE,
      direction: isDirect ? 'P' : 'In',
      packet,
      isSwitched,
      ...(isSwitched && { macs: [frame.macs[0], macOf('pod', packet.dst)] as const }),
    },
  ];
}

function enteringPod(fabric: Fabric, hop: Hop, flight: Flight): readonly Sighting[] {
  const { dst } = hop.packet;
  const isSwitched = wasSwitched(flight);
  const sender = isSwitched
    ? flight.hops[0]!.packet.src
    : gatewayOf(fabric.byName(hop.machine)!.cni.state.podCIDR);
  const frame = frameOf(hop, macOf('pod', sender), macOf('pod', dst));
  const devices = isSwitched ? [vethName(dst)] : [BRIDGE, vethName(dst)];
  return [
    ...devices.map((device): Sighting => ({ ...frame, device, direction: 'Out' })),
    { ...frame, at: hop.at + hop.costUs, pod: dst, device: ETHERNET, direction: 'In' },
  ];
}

function innerFrame({ packet, ttl, outer }: Hop): Frame {
  return { packet, ttl, macs: [macOf('tunnel', outer!.src), macOf('tunnel', outer!.dst)] };
}

function inTunnel({ at, machine, what }: Hop, wire: Hop): readonly Sighting[] {
  if (what === 'DROP') return [];
  const direction = what === 'wrap' ? 'Out' : 'In';
  return [{ ...innerFrame(wire), at, machine, pod: '', device: TUNNEL, direction }];
}

/** A side that is no machine of the cluster is behind the default gateway. */
function onWire(fabric: Fabric, hop: Hop, arrives: boolean): readonly Sighting[] {
  const [from, to] = [fabric.byName(hop.machine), fabric.byName(hop.what)];
  const gateway = gatewayOf(`${(from ?? to)!.ip}/16`);
  const frame = frameOf(hop, macOf('node', from?.ip ?? gateway), macOf('node', to?.ip ?? gateway));
  const wrapped = hop.outer && { packet: hop.outer, ttl: DEFAULT_TTL, inner: innerFrame(hop) };
  const out: Sighting = { ...frame, ...wrapped, device: ETHERNET, direction: 'Out' };
  const into: Sighting = { ...out, at: hop.at + hop.costUs, machine: hop.what, direction: 'In' };
  return [...(from ? [out] : []), ...(to && arrives ? [into] : [])];
}

/**
 * Returns the interfaces that a packet passed, in order, with its addresses and time to live at
 * each. It follows from the recorded flight, so it costs nothing until it is read.
 */
export function passageOf(fabric: Fabric, flight: Flight): readonly Sighting[] {
  const { hops, end, packet } = flight;
  const last = hops.at(-1);
  if (!last) return [];
  const passage = hops.flatMap((hop, i) => {
    if (hop.place === 'tunnel') return inTunnel(hop, hops[hop.what === 'wrap' ? i + 1 : i - 1]!);
    if (hop.place === 'wire') return onWire(fabric, hop, hop !== last || end.end !== 'lost');
    if (hop.place !== 'veth') return [];
    return (hop.what === 'out' ? leavingPod : enteringPod)(fabric, hop, flight);
  });
  if (end.end === 'noRoute')
    return [
      ...passage,
      ...onWire(fabric, { ...last, at: flight.us, machine: end.machine, what: '', packet }, false),
    ];
  if (passage.length > 0 || last.place !== 'socket') return passage;
  // The walker finds a Pod's loopback by the Pod's address; a real socket has 127.0.0.1 there.
  const shown = (ip: string, other: string) =>
    other.startsWith('127.') && !ip.startsWith('127.') ? '127.0.0.1' : ip;
  const { src, dst } = packet;
  const pod = end.end === 'pod' ? (src.startsWith('127.') ? dst : src) : '';
  const looped = { ...packet, src: shown(src, dst), dst: shown(dst, src) };
  return [{ ...frameOf(last, NO_MAC, NO_MAC), pod, packet: looped, device: 'lo', direction: 'In' }];
}
