import type { Cluster } from '../../../engine/Cluster.ts';
import type { DnsRecord } from '../../../engine/network/dns/Dns.ts';
import type { RecordedFlight } from '../../../engine/network/path/Flight.ts';
import type { Arrived, DnsArrived, Returned } from '../../../engine/network/sockets/messages.ts';
import type { HttpResponse } from '../../../engine/network/sockets/PodServers.ts';
import { hasArrived } from '../../../engine/network/sockets/resend.ts';
import type { TraceRow } from '../../../engine/sim/Trace.ts';
import type { Connection } from '../../simulated/connections.ts';
import { connectionsIn, requestOn } from '../../simulated/connections.ts';

/** What one client did for one request: its DNS queries, and then its connection. */
export interface Call {
  readonly root: number;
  /** When its first packet was sent, µs. */
  readonly at: number;
  readonly machine: string;
  readonly ip: string;
  /** The client still waits. */
  readonly waits: boolean;
  readonly queries: { readonly name: string; readonly flight: RecordedFlight }[];
  /** The DNS answers that arrived. */
  readonly lookups: { readonly name: string; readonly records: readonly DnsRecord[] }[];
  connection?: Connection;
}

/** The response that reached a client. `at` is its arrival, µs. */
export interface Reply {
  readonly at: number;
  readonly response: HttpResponse;
}

function callOf(cluster: Cluster, row: TraceRow, task: number): Call {
  const { machine } = cluster.sim.actor(row.from);
  const kernel = cluster.kernels.find((k) => k.machine === machine) ?? cluster.outside;
  const phase = kernel.clients.state.tasks.get(task)?.phase;
  const ip = row.object.slice(row.object.indexOf(' ') + 1, row.object.indexOf(':'));
  const waits = phase !== undefined && phase !== 'open';
  return { root: row.root, at: row.at, machine, ip, waits, queries: [], lookups: [] };
}

/** Groups packets into calls, in the order of their first packets. */
export function callsIn(cluster: Cluster, packets: readonly TraceRow[]): readonly Call[] {
  const calls = new Map<string, Call>();
  for (const row of packets) {
    const flight = row.body as RecordedFlight | undefined;
    const payload = flight?.payload as Partial<DnsArrived & Returned> | undefined;
    if (!flight || !payload) continue;
    const { client, question, answer, task } = payload;
    if (client) {
      const key = `${client.kernel} ${client.task}`;
      if (!calls.has(key)) calls.set(key, callOf(cluster, row, client.task));
      if (question) calls.get(key)!.queries.push({ name: question.name, flight });
    } else if (question && answer && hasArrived(flight)) {
      calls
        .get(`${row.to} ${task}`)
        ?.lookups.push({ name: question.name, records: answer.answers });
    }
  }
  for (const connection of connectionsIn(cluster.sim, packets)) {
    const { client } = (connection.syns[0]!.flight.payload ?? {}) as Partial<Arrived>;
    const call = calls.get(`${client?.kernel} ${client?.task}`);
    if (call) call.connection = connection;
  }
  return [...calls.values()];
}

/** Returns whether a connection has carried a request in HTTP. */
export function isHttp(c: Connection | undefined): boolean {
  const request = requestOn(c);
  return request !== undefined && request.headers['Protocol'] === undefined;
}

/** Returns the first response that arrived on a connection. */
export function replyOn(c: Connection | undefined): Reply | undefined {
  for (const { at, flight } of c?.replies ?? []) {
    const response = (flight.payload as Returned | undefined)?.response;
    if (response && !response.certificate && hasArrived(flight))
      return { at: at + flight.us, response };
  }
  return undefined;
}

/** Returns the name that a client was given: the shortest that it looked up, without the search path. */
function nameOf({ queries }: Call): string | undefined {
  const [shortest] = queries.map((q) => q.name).sort((a, b) => a.length - b.length);
  const isSearched = queries.every((q) => q.name.endsWith('.cluster.local'));
  if (!shortest || !isSearched) return shortest;
  const isOwnNamespace = queries.every((q) => q.name === shortest);
  return shortest.replace(isOwnNamespace ? /\.[^.]+\.svc\.cluster\.local$/ : /\.svc\..*/, '');
}

/** Returns what a client called: `api:8080`. Without a connection, the port is not known. */
export function targetOf(call: Call): string {
  const sent = call.connection?.sent;
  const host = nameOf(call) ?? sent?.dst ?? '';
  return sent ? `${host}:${sent.dport}` : host;
}
