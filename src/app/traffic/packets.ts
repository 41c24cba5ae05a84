import type { PacketHop } from '../kit/PacketHops.tsx';
import { session } from '../session/session.ts';

/** The path of one packet. */
export interface PacketWay {
  readonly n: number;
  /** What it was: `SYN`, a query … */
  readonly verb: string;
  readonly us: number;
  readonly hops: readonly PacketHop[];
  readonly end: string;
}

/** Packets of one request, and the responding endpoint: `10.244.1.2:80`, or ''. */
export interface Packets {
  readonly ways: readonly PacketWay[];
  readonly endpoint: string;
}

interface Flight {
  readonly hops?: readonly PacketHop[];
  readonly us?: number;
  readonly end?: { readonly end?: string };
  readonly packet?: PacketHop['packet'];
}

const WAYS_MAX = 12;

function endpointOf(flights: readonly Flight[]): string {
  const turned = flights.flatMap((f) => f.hops ?? []).filter((h) => h.what === 'DNAT');
  const last = turned.at(-1)?.packet;
  return last ? `${last.dst}:${last.dport}` : '';
}

/** Returns the packets of a request's chain, in order, out of the trace. */
export async function readPackets(root: number): Promise<Packets> {
  const kinds = ['packet', 'lost'] as const;
  const rows = await session.order({ ask: 'trace', root, kinds, limit: WAYS_MAX });
  const bodies = await Promise.all(rows.map((r) => session.order({ ask: 'body', n: r.n })));
  const flights = bodies.map((b) => (b ?? {}) as Flight);
  const ways = rows.map((r, i) => ({
    n: r.n,
    verb: r.verb,
    us: flights[i]!.us ?? r.until - r.at,
    hops: flights[i]!.hops ?? [],
    end: flights[i]!.end?.end ?? '',
  }));
  return { ways, endpoint: endpointOf(flights) };
}
