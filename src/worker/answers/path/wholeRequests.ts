import type { Cluster } from '../../../engine/Cluster.ts';
import { isNumericHost } from '../../../engine/go/ip.ts';
import type { WholeRequest } from '../../../protocol/wholeRequest.ts';
import type { Connection } from '../../simulated/connections.ts';
import { isAccepted, requestOn, sentAs } from '../../simulated/connections.ts';
import { CrossingReader } from './CrossingReader.ts';
import { Directory } from './Directory.ts';
import type { SentQuery } from './nameLookups.ts';
import { isWaiting, nameLookup, queriesIn, taskOf } from './nameLookups.ts';
import type { Opened } from './requestPaths.ts';
import { clientAt, openedBy, packetOf, REQUESTS_MAX, resultOf, synOf } from './requestPaths.ts';

/** Returns whether a Service's rules, or kube-proxy, sent a request nowhere. */
function endsAtService({ connection, path, isUnserved }: Opened): boolean {
  if (isUnserved) return !isAccepted(connection);
  if (!path || (path.dials.at(-1) ?? path.first).backend >= 0) return false;
  // The node port of another node is translated there.
  const { name } = path.setting.node;
  return !synOf(connection).hops.some((hop) => hop.place === 'wire' && hop.machine === name);
}

function namedUrl(connection: Connection): string | undefined {
  const request = requestOn(connection);
  const host = request?.headers['Host'];
  if (!host || isNumericHost(host.replace(/:\d+$/, ''))) return undefined;
  return `${request.tls ? 'https' : 'http'}://${host}${request.path}`;
}

/** Joins the lookups and connections of one command. */
class RequestReader {
  readonly #cluster: Cluster;
  readonly #directory: Directory;
  readonly #crossings: CrossingReader;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#directory = new Directory(cluster);
    this.#crossings = new CrossingReader(cluster.fabric, this.#directory);
  }

  connected(opened: Opened, queries: readonly SentQuery[] | undefined): WholeRequest | undefined {
    const { connection, dials, path, isUnserved } = opened;
    const dial = dials?.at(-1);
    if (![connection, dial].every((c) => !c || this.#crossings.isCurrent(c))) return undefined;
    const lookup = queries && nameLookup(this.#cluster, this.#directory, queries);
    const { sent, machine } = connection;
    const crossing = endsAtService(opened) ? undefined : this.#crossings.read(connection, dial);
    const { outcome, answer, ok } = path ?? this.#directResult(connection, crossing);
    const client = clientAt(this.#directory, machine, sent.src);
    return {
      id: taskOf(synOf(connection)),
      client,
      address: lookup ? `${lookup.name}:${sent.dport}` : packetOf(sent).to,
      url: client.at === 'outside' ? namedUrl(connection) : undefined,
      lookup,
      path,
      isUnserved: isUnserved && !crossing,
      crossing,
      outcome,
      answer,
      ok,
    };
  }

  lookedUp(queries: readonly SentQuery[]): WholeRequest {
    const first = queries[0]!;
    const lookup = nameLookup(this.#cluster, this.#directory, queries);
    const ok = lookup.queries[lookup.last]!.result === 'found';
    const ended = ok ? 'resolved' : 'unresolved';
    return {
      id: taskOf(first.flight),
      client: clientAt(this.#directory, first.machine, first.sent.src),
      address: lookup.name,
      lookup,
      outcome: isWaiting(this.#cluster, first) ? 'pending' : ended,
      answer: '',
      ok,
    };
  }

  /** A client such as `nc -z` wants no more than the connection. */
  #directResult(connection: Connection, crossing: WholeRequest['crossing']) {
    const isHttp = connection.data.some(({ verb }) => verb.includes(' /'));
    if (isHttp || !isAccepted(connection) || crossing?.responseFault)
      return resultOf(this.#cluster, connection);
    return { outcome: 'connected', answer: '', ok: true } as const;
  }
}

/**
 * Returns the requests of a command's client with their legs, oldest first. As in `requestPaths`,
 * a request is left out once its rules or routes have been replaced.
 */
export function wholeRequests(
  cluster: Cluster,
  root: number,
  sender?: string,
): readonly WholeRequest[] {
  const rows = cluster.sim.trace.caused(0).filter((row) => row.root === root && row.body);
  const syns = rows.filter((row) => row.verb === 'SYN');
  const lookups = queriesIn(cluster, rows);
  const source = sender ?? (syns[0] ? sentAs(syns[0]) : [...lookups.values()][0]?.[0]!.sent)?.src;
  const reader = new RequestReader(cluster);
  const connected = openedBy(cluster, root, source).map((opened) => ({
    at: opened.connection.syns[0]!.at,
    request: reader.connected(opened, lookups.get(taskOf(synOf(opened.connection)))),
  }));
  const unconnected = [...lookups.values()]
    .filter(([first]) => first!.sent.src === source)
    .slice(-REQUESTS_MAX)
    .map((queries) => ({ at: queries[0]!.at, request: reader.lookedUp(queries) }))
    // Where a command connects, a successful lookup is only the first leg of a request.
    .filter(({ request }) => !request.ok || syns.length === 0);
  return [...connected, ...unconnected]
    .sort((a, b) => a.at - b.at)
    .flatMap(({ request }) => request ?? [])
    .slice(-REQUESTS_MAX);
}
