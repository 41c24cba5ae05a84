import type { Actor } from '../sim/Actor.ts';
import { PMap } from '../sim/PMap.ts';
import type { SimTime } from '../sim/time.ts';
import { SECOND } from '../sim/time.ts';
import type { EtcdAnswer, EtcdClient } from './EtcdClient.ts';
import type { Failures, HealthQuestion } from './health.ts';
import { healthAnswer } from './health.ts';
import type { ApiCall, ApiResponse } from '../api/Request.ts';

/** `DefaultHealthcheckTimeout`, `DefaultReadinessTimeout`. */
const TIMEOUT_US = 2 * SECOND;

/** A read of a key that never exists; it succeeds only with a quorum. */
const READ = { type: 'range', key: '/registry/health' } as const;

const FAILED = 'error getting data from etcd: context deadline exceeded';

/** A health request whose checks are running, one after the other. */
interface Checking {
  readonly call: ApiCall;
  readonly question: HealthQuestion;
  /** Checks of etcd that are still to be done; the first one is under way. */
  readonly left: readonly string[];
  readonly failures: Failures;
}

/** Time and result of a check's last read of etcd; '' for success. */
interface Look {
  readonly at: SimTime;
  readonly error: string;
}

/** The state of an API server's health checks. */
export interface HealthState {
  checkSeq: number;
  readonly checking: PMap<number, Checking>;
  readonly looks: PMap<string, Look>;
  /** The watch cache was filled once since the start. */
  synced: boolean;
}

export function newHealthState(): HealthState {
  return {
    checkSeq: 0,
    checking: new PMap<number, Checking>(),
    looks: new PMap<string, Look>(),
    synced: false,
  };
}

interface Surroundings {
  readonly actor: Actor;
  readonly etcd: EtcdClient;
  readonly state: HealthState & { readonly ready: boolean };
  reply(call: ApiCall, r: ApiResponse): void;
}

/**
 * `/livez`, `/readyz`, `/healthz`. Checks of etcd read from it and wait 2 s for an answer; a check
 * reads once a second at most, and repeats its last result in between.
 * Models: apiserver pkg/storage/storagebackend/factory/etcd3.go newETCD3Check
 */
export class HealthChecks {
  readonly #in: Surroundings;

  constructor(surroundings: Surroundings) {
    this.#in = surroundings;
  }

  /** Resets the state when the process starts. */
  begun(): void {
    const { state } = this.#in;
    state.checking.clear();
    state.looks.clear();
    state.synced = false;
  }

  /** Handles etcd's response to a check. */
  afterCheck({ response, data }: EtcdAnswer<number>): void {
    if (response.type !== 'error') this.#checked(data, '');
  }

  /** Handles the timeout of a check. */
  lateCheck(id: number): void {
    this.#checked(id, FAILED);
  }

  /** Runs the requested checks and replies. */
  begin(call: ApiCall, question: HealthQuestion): void {
    const { ready, synced } = this.#in.state;
    const wanted = question.checks.filter((c) => !question.excluded.includes(c));
    const failures: Failures =
      wanted.includes('informer-sync') && !synced && !ready
        ? { 'informer-sync': '1 informers not started yet: [*v1.Namespace]' }
        : {};
    const left = wanted.filter((c) => c.startsWith('etcd'));
    this.#goOn({ call, question, left, failures });
  }

  #goOn(c: Checking): void {
    const { actor, etcd, state } = this.#in;
    const [check] = c.left;
    if (check === undefined) {
      this.#in.reply(c.call, healthAnswer(c.question, c.failures));
      return;
    }
    const look = state.looks.get(check);
    if (look && actor.now - look.at < TIMEOUT_US / 2) {
      this.#goOn(withResult(c, look.error));
      return;
    }
    const id = ++state.checkSeq;
    state.looks.set(check, { at: actor.now, error: look?.error ?? '' });
    state.checking.set(id, c);
    etcd.call(READ, 'apiserver.afterCheck', id);
    actor.after(TIMEOUT_US, 'apiserver.lateCheck', id);
  }

  /** Completes a check after etcd's response or the timeout. */
  #checked(id: number, error: string): void {
    const { state } = this.#in;
    const c = state.checking.get(id);
    if (!c) return;
    state.checking.delete(id);
    const [check = ''] = c.left;
    state.looks.set(check, { at: state.looks.get(check)?.at ?? 0, error });
    this.#goOn(withResult(c, error));
  }
}

function withResult(c: Checking, error: string): Checking {
  const [check = '', ...left] = c.left;
  return error === ''
    ? { ...c, left }
    : { ...c, left, failures: { ...c.failures, [check]: error } };
}
