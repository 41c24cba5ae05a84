import type { Cluster } from '../../../engine/Cluster.ts';
import { parseCommand } from '../../../engine/network/client/parseCommand.ts';
import { authority } from '../../../engine/network/client/requestLine.ts';
import { OUTSIDE } from '../../../engine/network/path/Fabric.ts';
import { reasonPhrase } from '../../../engine/network/sockets/reasonPhrase.ts';
import { cutBody } from '../../../protocol/cutBody.ts';
import type { Journey, JourneyAnswer, Stop } from '../../../protocol/journey.ts';
import type { Outcome } from '../../../protocol/outcome.ts';
import { isAccepted, lastWord, requestOn } from '../../simulated/connections.ts';
import { synOf } from '../path/requestPaths.ts';
import type { Call, Reply } from './calls.ts';
import { callsIn, isHttp, replyOn, targetOf } from './calls.ts';
import { Parties } from './Parties.ts';
import { isPacket, rowsSince } from './rowsSince.ts';
import type { Served } from './StopReader.ts';
import { StopReader } from './StopReader.ts';
import { handshakeOn } from './tlsStops.ts';

/** Returns whether a client only wanted to look a name up, and has its answer. */
function isLookup({ connection, lookups, waits }: Call): boolean {
  return !connection && !waits && lookups.some((l) => l.records.some((r) => r.type !== 'CNAME'));
}

function isRedirect(call: Call | undefined): boolean {
  return replyOn(call?.connection)?.response.headers?.['Location'] !== undefined;
}

/** Returns the first request of a command, or the one that its redirects led to. */
function chosenCall(calls: readonly Call[], root: number): Call | undefined {
  const all = calls.filter((c) => c.root === root);
  const own = all.filter((c) => c.ip === all[0]!.ip && !isLookup(c));
  return own.find((c) => !isRedirect(c)) ?? own.at(-1);
}

function outcomeOf({ connection: c, queries, waits }: Call, reply?: Reply): Outcome {
  if (reply?.response.status) return 'answered';
  if (/^(?:refused|plain|noCertificate)$/.test(handshakeOn(c)?.result ?? '')) return 'tls';
  if (c && isAccepted(c) && !isHttp(c) && !waits) return 'connected';
  if (waits) return 'pending';
  if (!c) return queries.length > 0 ? 'unresolved' : 'timeout';
  if (isAccepted(c)) return lastWord(c) ? 'closed' : 'timeout';
  if (synOf(c).end.end === 'noBackend') return 'unreachable';
  return lastWord(c) || synOf(c).end.end === 'rejected' ? 'refused' : 'timeout';
}

/** The author is the last server whose answer was handed back unchanged. */
function answerOf({ response }: Reply, served: readonly Served[]): JourneyAnswer {
  const { status, body, headers } = response;
  const replies = served.map((s) => replyOn(s.connection));
  const changed = replies.findIndex(
    (r, i) => r?.response.status !== status || r.at > (replies[i - 1]?.at ?? Infinity),
  );
  const author = served.at(changed > 0 ? changed - 1 : -1)?.server;
  return {
    status,
    reason: reasonPhrase(status),
    ...cutBody(body),
    location: headers?.['Location'] ?? '',
    by: (author?.ingresses ? 'ingress-nginx' : author?.name) ?? '',
  };
}

function answerStop(a: JourneyAnswer, stops: readonly Stop[], at: string, name: string): Stop {
  const params = { name, status: `${a.status} ${a.reason}`.trim(), by: a.by, location: a.location };
  if (stops.at(-1)?.last || (stops.at(-1)?.code === 'pod.notHttp' && a.status >= 500))
    return { code: 'answer.error', at, params };
  return { code: a.location ? 'answer.redirect' : 'answer.back', at, params };
}

/** Returns the address of a `traffic` command that has ended. Packets carry it only after a handshake. */
function commandedAddress(cluster: Cluster, root: number): { host?: string; path?: string } {
  const request = parseCommand(cluster.traffic.result(root)?.command ?? []);
  if (request.kind !== 'http') return {};
  return { host: authority(request), path: request.path };
}

/** Returns the stops of a command's request. Objects and rules are read as they are now. */
export function journeyOf(cluster: Cluster, root: number): Journey | undefined {
  const calls = callsIn(cluster, rowsSince(cluster.sim.trace, root).filter(isPacket));
  const call = chosenCall(calls, root);
  if (!call) return undefined;
  const request = isHttp(call.connection) ? requestOn(call.connection) : undefined;
  const commanded = commandedAddress(cluster, root);
  const tls = handshakeOn(call.connection);
  const host = request?.headers['Host'] ?? commanded.host ?? (tls?.serverName || targetOf(call));
  const parties = new Parties(cluster);
  const client = parties.at(call.ip);
  const reader = new StopReader(parties, calls, host);
  reader.read(call, client);
  const reply = request && replyOn(call.connection);
  const answer = reply?.response.status ? answerOf(reply, reader.served) : undefined;
  const name = call.machine === OUTSIDE ? '' : client.name;
  const { stops } = reader;
  return {
    root,
    from: client.key,
    client: name,
    method: request ? (request.method ?? 'GET') : '',
    host,
    path: request?.path ?? commanded.path ?? '',
    stops: answer ? [...stops, answerStop(answer, stops, client.key, name)] : stops,
    outcome: stops.at(-1)?.code === 'pod.notHttp' && !answer ? 'connected' : outcomeOf(call, reply),
    ...(answer && { answer }),
    ...(tls && { tls }),
    us: reply ? reply.at - call.at : 0,
  };
}
