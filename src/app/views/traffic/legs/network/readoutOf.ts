import { shortPodName } from '../../../../../protocol/podName.ts';
import type { Headers, WholeRequest } from '../../../../../protocol/wholeRequest.ts';
import { messageLines } from '../../../../base/draw/fitText.ts';

interface ReadoutLine {
  readonly text: string;
  readonly tone: string;
  readonly heavy?: boolean;
}

/** What a tool prints about one station. */
export interface Readout {
  readonly tool: 'tcpdump' | 'ip route';
  /** The node or Pod in which the command runs. */
  readonly host: string;
  /** The interface, or the range of the route. */
  readonly subject: string;
  readonly command: string;
  readonly lines: readonly ReadoutLine[];
  readonly note?: 'nothing' | 'otv' | 'repeated' | undefined;
}

function packetLines({ from, to }: Headers, summary: string, tone: string): readonly ReadoutLine[] {
  return [
    { text: `IP ${from.replace(':', '.')} > ${to.replace(':', '.')}:`, tone, heavy: true },
    { text: `${summary}, …`, tone },
  ];
}

/** Returns the first packet that tcpdump prints at an interface, shortened, or the whole line of a route. */
export function readoutOf({ client, crossing }: WholeRequest, index: number): Readout | undefined {
  const { stations, server, tries, fault } = crossing!;
  const station = stations[index];
  if (station?.kind === 'route') {
    const { node: host, range, line } = station;
    const lines = messageLines(line, 36, 3).map((text) => ({ text, tone: 'api' }));
    return { tool: 'ip route', host, subject: range, command: 'ip route', lines };
  }
  if (!station || !('device' in station)) return undefined;
  const { kind, node, device, packet } = station;
  const pod = index === 0 ? client : server;
  const host = kind === 'pod' || kind === 'loopback' ? shortPodName(pod.name, pod.workload) : node;
  const head = {
    tool: 'tcpdump',
    host,
    subject: device,
    command: `tcpdump -nn -i ${device}`,
  } as const;
  if (!packet) return { ...head, lines: [], note: 'nothing' };
  const outer = packet.outer ? packetLines(packet.outer, 'OTV, flags [I] (0x08)', 'ink-2') : [];
  // A userspace kube-proxy has accepted the client's own connection.
  const isRepeated = fault && tries > 1 && index > stations.findIndex((s) => s.kind === 'proxy');
  const lines = [...outer, ...packetLines(packet, 'Flags [S]', 'data')];
  return { ...head, lines, note: isRepeated ? 'repeated' : packet.outer && 'otv' };
}
