import type { Cluster } from '../../../../engine/Cluster.ts';
import type {
  ClientListener,
  IngressRoute,
} from '../../../../engine/network/client/ClientListener.ts';
import type { Finding, NetTask, Source } from '../../../../engine/network/client/NetTask.ts';
import type { KernelActor } from '../../../../engine/network/kernel/KernelActor.ts';
import { isSentAgain } from '../../../../engine/network/load/LoadRuns.ts';
import type { Flight } from '../../../../engine/network/path/Flight.ts';
import type { ClientRef } from '../../../../engine/network/sockets/messages.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { hasFailed, recordedOutcome } from '../../../../protocol/outcome.ts';
import { lookupIn } from '../../../../engine/runtime/calls/ObjectLookup.ts';
import { isOpening } from '../../../simulated/RecentCalls.ts';
import { requestPlace } from '../../diagnosis/requests/requestPlace.ts';
import { serviceCause } from '../../diagnosis/requests/serviceCause.ts';
import type { PodLog } from '../record/PodLog.ts';
import type { RequestLog } from '../record/RequestLog.ts';
import type { TimeLog } from '../record/TimeLog.ts';

/** Steady traffic does not keep the picture moving, but a request after a pause this long does. */
const PAUSE_US = 3 * SECOND;

/** A client's connection with its current request. */
interface Connection {
  readonly number: number;
  /** Is undefined between requests. */
  sentAt: number | undefined;
  /** The recorded Pod that it leads to, and whether it leads to any Pod. */
  pod: PodLog | undefined;
  isTranslated: boolean;
  /** What an Ingress controller or a Gateway did with the request: its Service, then its last try. */
  proxied: { readonly service?: string; readonly pod?: PodLog | undefined } | undefined;
}

/** Returns whether a Pod has passed on the failure of its own call. Behind a proxy, a 502 or 504 may be the proxy's. */
function isRelayed({ failure, response }: Finding, pod: PodLog, { proxied }: Connection): boolean {
  if (!failure || !response || failure.is === 'programStatus') return false;
  if ('pod' in failure) return `Pod/${failure.pod}` !== pod.facts.key;
  return proxied ? response.status === 500 : response.status >= 500;
}

/** Records each request to the Pods or their Services once, with the result that its client saw. */
export class RequestObserver implements ClientListener {
  readonly #cluster: Cluster;
  readonly #log: TimeLog;
  readonly #onLoad: () => void;
  /** Each task has a `source` of its own, which all of its versions share. */
  readonly #connections = new WeakMap<Source, Connection>();
  #count = 0;
  #lastAt: number;

  /** `onLoad` is called for each recorded request of a load generator. */
  constructor(cluster: Cluster, log: TimeLog, onLoad: () => void) {
    this.#cluster = cluster;
    this.#log = log;
    this.#onLoad = onLoad;
    this.#lastAt = log.pods.now;
  }

  sent(task: NetTask, flight: Flight): void {
    if (task.phase === 'connect') this.requested(task, flight);
  }

  requested(
    { request, source, then, ip, endpoint, phase }: NetTask,
    { packet, end }: Flight,
  ): void {
    // The userspace mode's own connections only relay those of clients.
    if ((request.kind !== 'http' && request.kind !== 'dial') || then.what.startsWith('ports.'))
      return;
    const { pods } = this.#log;
    const reached = phase === 'connect' ? packet.dst : (endpoint ?? packet.dst);
    const pod = pods.at(reached, packet.dport);
    if (then.what === 'ingress.upstream' || then.what === 'gatewayProxy.upstream') {
      const inbound = this.#connectionOf(then.data.arrived.client);
      if (inbound) inbound.proxied = { pod };
      return;
    }
    const { number = ++this.#count, sentAt = pods.now } = this.#connections.get(source) ?? {};
    const isTranslated = reached !== ip && end.end !== 'host';
    this.#connections.set(source, { number, sentAt, pod, isTranslated, proxied: undefined });
  }

  routed(client: ClientRef, { service }: IngressRoute): void {
    const connection = this.#connectionOf(client);
    if (connection) connection.proxied = { service };
  }

  reported(task: NetTask, finding: Finding): void {
    const connection = this.#connections.get(task.source);
    if (connection?.sentAt === undefined) return;
    const { sentAt, number, proxied } = connection;
    connection.sentAt = undefined;
    if (isOpening(task, finding) || this.#isUncounted(task, finding)) return;
    const { pods } = this.#log;
    const { status = 0, by } = finding.response ?? {};
    const pod =
      proxied?.pod ??
      connection.pod ??
      (by && !connection.isTranslated ? pods.at(by, 0) : undefined);
    const row = pod?.requests ?? this.#serviceRow(task, finding, connection);
    if (!row) return;
    const result = status > 0 ? status : recordedOutcome(finding.outcome);
    row.add(sentAt, pods.now - sentAt, result, number);
    pod?.touch();
    const { failure } = finding;
    if (failure && hasFailed(result)) {
      const relayedAs = pod && isRelayed(finding, pod, connection) ? status : undefined;
      const owner = pod?.facts.uid ?? this.#log.services.ownerOf(row);
      this.#log.reasons.requestFailed(owner, { failure, relayedAs }, pods.now, () => {
        const { objects } = pods.subject;
        return (
          serviceCause(objects, failure) ?? { place: requestPlace(lookupIn(objects), failure) }
        );
      });
    }
    if (task.then.what.startsWith('loads.')) this.#onLoad();
    if (hasFailed(result) || pods.now - this.#lastAt > PAUSE_US) pods.changed();
    this.#lastAt = pods.now;
  }

  /** A keep-alive load does not count a request that it repeats, or gives up because it was stopped. */
  #isUncounted({ then, request }: NetTask, finding: Finding): boolean {
    const { sim } = this.#cluster;
    if (then.what === 'loads.done')
      return request.kind === 'dial' && isSentAgain(then.data, finding);
    if (then.what !== 'loads.opened') return false;
    const load = (sim.actor(then.actor) as KernelActor).loads.state.runs.get(then.data.run);
    return !load || load.stoppedAt !== undefined;
  }

  /** Returns the row of the Service for a request that reached no Pod. */
  #serviceRow(
    { ip, request }: NetTask,
    { response }: Finding,
    { proxied, isTranslated }: Connection,
  ): RequestLog | undefined {
    const { services } = this.#log;
    const chosen = proxied ? proxied.service : response?.choice?.service;
    if (chosen) return services.named(chosen);
    if (isTranslated || response) return undefined;
    return services.at(ip, this.#cluster.fabric.byNodeIP(ip) && request.port);
  }

  #connectionOf({ kernel, task }: ClientRef): Connection | undefined {
    const waiting = (this.#cluster.sim.actor(kernel) as KernelActor).clients.state.tasks.get(task);
    return waiting && this.#connections.get(waiting.source);
  }
}
