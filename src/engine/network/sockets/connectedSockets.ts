import type { NetTask } from '../client/NetTask.ts';
import { packetOf } from '../client/taskPackets.ts';
import type { ConnectedSocket } from '../interfaces/NetworkNamespace.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { reversed } from '../kernel/Conntrack.ts';
import type { KernelActor } from '../kernel/KernelActor.ts';
import { OUTSIDE } from '../path/Fabric.ts';
import { isOwn } from '../path/ownAddresses.ts';

function socketOf({ src, sport, dst, dport }: Tuple, { phase }: NetTask): ConnectedSocket {
  const state = phase === 'connect' ? 'SYN_SENT' : 'ESTABLISHED';
  return { host: src, port: sport, peer: { host: dst, port: dport }, state };
}

/** Returns a client's packet after the NAT of the kernels on its way, which are given in order. */
function asReceived(sent: Tuple, kernels: readonly KernelActor[]): Tuple {
  const tables = kernels.flatMap(({ kernel }) => [kernel.ebpf.connections, kernel.conntrack]);
  return tables.reduce((packet, table) => {
    const known = table.find(packet, kernels[0]!.now);
    return known && !known.reply ? reversed(known.row.tuple(true)) : packet;
  }, sent);
}

/** Returns the open TCP connections of a Pod, or for `podIP` '' of its node. Only their clients store them. */
export function connectedSockets(here: KernelActor, podIP: string): readonly ConnectedSocket[] {
  const { fabric, sim, machine } = here;
  const node = fabric.byName(machine)!;
  const kernels = [OUTSIDE, ...fabric.machines().map(({ name }) => name)].map(
    (name) => sim.find(`${name}/kernel`) as KernelActor,
  );
  const isHere = (ip: string): boolean => (podIP === '' ? isOwn(fabric, node, ip) : ip === podIP);
  const sockets: ConnectedSocket[] = [];
  for (const client of kernels) {
    for (const task of client.clients.state.tasks.values()) {
      const { request, source, endpoint, phase } = task;
      if (!endpoint || (request.kind !== 'http' && request.kind !== 'dial')) continue;
      const isClient = client === here && podIP === (source.from === 'pod' ? source.ip : '');
      const isLooped = endpoint.startsWith('127.');
      const sent = { ...packetOf(task, request.port), ...(isLooped && { src: '127.0.0.1' }) };
      if (isClient) sockets.push(socketOf(sent, task));
      if (phase !== 'connect' && (isLooped ? isClient : isHere(endpoint)))
        sockets.push(socketOf(reversed(asReceived(sent, [client, ...kernels, here])), task));
    }
  }
  return sockets;
}
