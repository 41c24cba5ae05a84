import type { Cluster } from '../../../engine/Cluster.ts';
import { withoutDot } from '../../../engine/network/dns/Dns.ts';
import { NO_SUCH_NAME, NODE_DNS } from '../../../engine/network/dns/nodeResolver.ts';
import { candidates } from '../../../engine/network/dns/ResolverConfig.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import { reversed, tupleKey } from '../../../engine/network/kernel/Conntrack.ts';
import type { RecordedFlight } from '../../../engine/network/path/Flight.ts';
import type { Arrived, DnsArrived, Returned } from '../../../engine/network/sockets/messages.ts';
import type { TraceRow } from '../../../engine/sim/Trace.ts';
import type { NameLookup, NameQuery } from '../../../protocol/wholeRequest.ts';
import { asAsked, sentAs } from '../../simulated/connections.ts';
import type { Directory } from './Directory.ts';
import { atService, faultAt, packetFault, responseFault } from './packetFault.ts';
import { isHeadless } from './pathSetting.ts';
import { packetOf } from './requestPaths.ts';

/** A recorded DNS query, with the responses for its name. */
export interface SentQuery {
  readonly at: number;
  readonly machine: string;
  /** The packet's addresses. After a connect hook, they have a backend instead of the name server. */
  readonly sent: Tuple;
  readonly name: string;
  readonly flight: RecordedFlight;
  readonly responses: RecordedFlight[];
}

/** Identifies the run of a client program that sent a packet. */
export function taskOf({ payload }: RecordedFlight): string {
  const { kernel, task } = (payload as Arrived).client;
  return `${kernel}/${task}`;
}

/** Groups the DNS queries in trace rows by `taskOf`. Those that a name server forwards are left out. */
export function queriesIn({ sim }: Cluster, rows: readonly TraceRow[]): Map<string, SentQuery[]> {
  const byTask = new Map<string, SentQuery[]>();
  const byResponse = new Map<string, SentQuery[]>();
  const append = (map: typeof byTask, key: string, query: SentQuery) =>
    map.set(key, [...(map.get(key) ?? []), query]);
  for (const row of rows) {
    const sent = sentAs(row, 'udp');
    const flight = row.body as RecordedFlight | undefined;
    if (!sent || !flight?.payload) continue;
    const name = (flight.payload as Partial<DnsArrived>).question?.name;
    if (flight.search && name !== undefined) {
      const { machine } = sim.actor(row.from);
      const query = { at: row.at, machine, sent, name, flight, responses: [] };
      append(byTask, taskOf(flight), query);
      append(byResponse, tupleKey(reversed(flight.packet)), query);
    } else {
      const waiting = byResponse.get(tupleKey(sent));
      waiting?.findLast((query) => query.name === (name ?? query.name))?.responses.push(flight);
    }
  }
  return byTask;
}

function answersTo({ sent, flight, responses }: SentQuery) {
  // The machines' resolver is outside of the cluster, so its response is not a recorded packet.
  if (sent.dst === NODE_DNS && flight.end.end === 'noRoute') return [NO_SUCH_NAME];
  return responses
    .filter((response) => !responseFault(response, sent.dst))
    .flatMap(({ payload }) => (payload as Returned).answer ?? []);
}

function faultOf({ sent, flight, responses: [response] }: SentQuery) {
  if (!response) return packetFault(flight);
  return responseFault(response, sent.dst) ?? faultAt(response.hops[0]!.machine, 'closed');
}

function resultOf(sent: readonly SentQuery[], isRunning: boolean): Omit<NameQuery, 'suffix'> {
  if (sent.length === 0) return { result: 'unasked', records: [] };
  const answers = sent.flatMap(answersTo);
  const all = answers.flatMap((answer) => (answer.rcode === 'NOERROR' ? answer.answers : []));
  const addresses = all.filter((record) => record.type === 'A');
  const records = [...new Set((addresses.length > 0 ? addresses : all).map(({ data }) => data))];
  if (answers[0]) return { result: records.length > 0 ? 'found' : answers[0].rcode, records };
  const fault = sent.map(faultOf).findLast(Boolean);
  return { result: isRunning && !fault ? 'pending' : 'unanswered', records, fault };
}

/** Returns whether the program that sent a query has not ended yet. */
export function isWaiting(cluster: Cluster, { machine, flight }: SentQuery): boolean {
  const kernel = cluster.kernels.find((k) => k.machine === machine) ?? cluster.outside;
  return kernel.clients.state.tasks.get((flight.payload as Arrived).client.task) !== undefined;
}

function ownerOf(d: Directory, fullName: string, [record]: readonly string[]) {
  const [, name = '', namespace = ''] = /([^.]+)\.([^.]+)\.svc\./.exec(fullName) ?? [];
  const service = record === undefined ? undefined : d.service(`${namespace}/${name}`);
  if (!service) return { found: 'records', service } as const;
  const other = isHeadless(service) && /^[\d.]+$/.test(record!) ? 'pods' : 'records';
  const found = service.spec?.clusterIP === record ? 'clusterIP' : other;
  return { found, service: { namespace, name } } as const;
}

/** Returns whether a query ended as it does at a Service without endpoints, in any mode. */
function foundNoServer({ result, fault }: NameQuery): boolean {
  if (!fault) return result === 'unanswered';
  return ['rejected', 'noBackend', 'closed'].includes(fault.cause);
}

/** Describes the queries of one run of a client program. */
export function nameLookup(cluster: Cluster, d: Directory, sent: readonly SentQuery[]): NameLookup {
  const [first, newest] = [sent[0]!, sent.at(-1)!];
  const { name, ...resolver } = first.flight.search!;
  const names = [...new Set([...sent.map((query) => query.name), ...candidates(name, resolver)])];
  const isRunning = isWaiting(cluster, first);
  const server = asAsked(newest.sent, newest.flight);
  const dns = d.service('kube-system/kube-dns');
  const isClusterDns = dns?.spec?.clusterIP === server.dst;
  const queries = names.map((full): NameQuery => {
    const own = sent.filter((query) => query.name === full);
    const query = { suffix: full.slice(withoutDot(name).length + 1), ...resultOf(own, isRunning) };
    return isClusterDns && query.fault ? { ...query, fault: atService(query.fault) } : query;
  });
  const hit = queries.findIndex(({ result }) => result === 'found');
  const last = hit >= 0 ? hit : names.indexOf(newest.name);
  return {
    name,
    ndots: resolver.ndots,
    server: packetOf(server).to,
    isClusterDns,
    hasNoEndpoints:
      isClusterDns && foundNoServer(queries[last]!) && d.endpoints(dns, 'dns').size === 0,
    isParallel: sent.some((query) => query.at === first.at && query.name !== first.name),
    queries,
    last,
    ...ownerOf(d, names[last]!, queries[last]!.records),
  };
}
