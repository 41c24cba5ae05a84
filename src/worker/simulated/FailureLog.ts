import { controllerOf } from '../../engine/controllers/common/controllerRef.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Finding, NetTask } from '../../engine/network/client/NetTask.ts';
import type { RequestFailure } from '../../engine/network/sockets/RequestFailure.ts';
import type { PMapRoot } from '../../engine/sim/PMap.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { TraceInfo } from '../../engine/sim/Trace.ts';
import type { Stored } from '../read/ObjectSource.ts';
import type { Caller } from '../read/ObservedCall.ts';
import { callerOf } from './callerOf.ts';
import type { Streak } from './Streaks.ts';
import { Streaks } from './Streaks.ts';
import { usersLoadOf } from './usersLoadOf.ts';

/** A write of one of the cluster's own programs that the API server has refused each time. */
export interface RefusedWrite extends Streak {
  /** `kube-scheduler` */
  readonly program: string;
  readonly verb: string;
  readonly path: string;
  /** The controller of an object that was to be created. */
  readonly owner: { readonly kind?: string; readonly name?: string } | undefined;
  readonly message: string;
}

/** The failed requests of the users, or a Pod's calls to one host that got no response. */
export interface FailedCalls extends Streak {
  /** Is undefined for the users. */
  readonly caller: Caller | undefined;
  readonly host: string;
  /** The address before any translation; '' if the lookup failed. */
  readonly ip: string;
  readonly port: number;
  readonly failure: RequestFailure;
  /** One has succeeded since the last failure. */
  readonly hasSucceeded?: true;
}

/** The log at one moment, as plain data. */
export interface SavedFailures {
  readonly writes: PMapRoot<string, RefusedWrite>;
  readonly calls: PMapRoot<string, FailedCalls>;
}

/** The paths of the API without those of Events, whose loss breaks nothing. */
const OBJECTS = /^\/apis?\/(?!.*\/events\b)/;

/** Admission refuses with any code, but these say that the client is late or the server busy. */
const PASSING = new Set([401, 404, 409, 410, 429, 503, 504]);

/** Failures between successes belong together if they are no further apart. */
const TOGETHER_US = 10 * SECOND;

/** Records what keeps failing, whatever the reason. `CallLog` saves it with its own data. */
export class FailureLog {
  readonly #cluster: Cluster;
  readonly #writes = new Streaks<Omit<RefusedWrite, keyof Streak>>();
  readonly #calls = new Streaks<Omit<FailedCalls, keyof Streak>>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  get writes(): readonly RefusedWrite[] {
    return this.#writes.byKey.values();
  }

  get calls(): readonly FailedCalls[] {
    return this.#calls.byKey.values();
  }

  save(): SavedFailures {
    return { writes: this.#writes.byKey.snap(), calls: this.#calls.byKey.snap() };
  }

  load(saved: SavedFailures | undefined): void {
    this.#writes.load(saved?.writes);
    this.#calls.load(saved?.calls);
  }

  /** Takes a response of the API server on its way to a process. */
  noteAnswer(to: number, { verb, object: path, num = 0, body, sent, pod }: TraceInfo): void {
    const isRefused = num >= 400 && !PASSING.has(num);
    if (!isRefused && (this.#writes.byKey.size === 0 || num >= 300)) return;
    const { sim, kubectl } = this.#cluster;
    // etcd responds too, with a revision in place of a code.
    if (verb === 'GET' || pod || to === kubectl.id || !OBJECTS.test(path)) return;
    const created = verb === 'POST' ? ((isRefused ? sent : body) as Stored) : undefined;
    const owner = created?.metadata && controllerOf(created);
    const key = `${verb} ${path} ${owner?.uid}`;
    if (!isRefused) return void this.#writes.byKey.delete(key);
    const program = sim.actor(to).name.split('/').at(-1)!;
    const { message = '' } = body as { readonly message?: string };
    this.#writes.extend(key, { program, verb, path, owner, message }, sim.now);
  }

  /** Takes the result of a client program. It counts at most one failure a second. */
  noteResult({ then, source, request, ip }: NetTask, { failure, response }: Finding): void {
    const { byKey } = this.#calls;
    if ((!failure && byKey.size === 0) || (request.kind !== 'http' && request.kind !== 'dial'))
      return;
    const { sim, fabric } = this.#cluster;
    const isOfUsers = usersLoadOf(sim, then) !== undefined;
    if (!isOfUsers && source.from !== 'pod') return;
    const { host, port } = request;
    const key = isOfUsers ? '' : `${source.ip} ${host} ${port}`;
    const old = byKey.get(key);
    const gap = sim.now - (old?.last ?? -Infinity);
    if (!failure || (response && !isOfUsers)) {
      if (old && gap > TOGETHER_US) byKey.delete(key);
      else if (old && !old.hasSucceeded) byKey.set(key, { ...old, hasSucceeded: true });
      return;
    }
    if (gap < SECOND) return;
    const uid = isOfUsers ? undefined : fabric.byName(source.machine)?.cni.ownerOf(source.ip);
    const caller = uid ? callerOf(this.#cluster, source.machine, uid) : undefined;
    if (!isOfUsers && !caller) return;
    const isOther = old?.caller?.podUid !== uid || old?.host !== host;
    if (isOther || (gap > TOGETHER_US && (isOfUsers || old?.hasSucceeded))) byKey.delete(key);
    this.#calls.extend(key, { caller, host, ip, port, failure }, sim.now);
  }
}
