import type { Lease } from '../api/coordination/lease/fields.ts';
import type { Actor, Part, StopKind } from '../sim/Actor.ts';
import { hashHex, hashString } from '../sim/hash.ts';
import { noteAfterFault } from '../sim/noteAfterFault.ts';
import { parseRfc3339, rfc3339Micro } from '../sim/rfc3339.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS, SECOND } from '../sim/time.ts';
import type { Answer, ApiClient } from './ApiClient.ts';
import type { EventRecorder } from './EventRecorder.ts';
import { renewedLease } from '../api/coordination/lease/renewedLease.ts';
import { klog } from '../startup/klog.ts';
import { ownContainer } from '../startup/OwnContainer.ts';
import type { ConnectionState } from './ComponentConnection.ts';
import { usualElection } from './start/Election.ts';

/** Options of an election. */
export interface LeaderElectorOptions {
  /** Default name of the Lease. */
  readonly lease: string;
  /** Records leader changes. */
  readonly events: EventRecorder;
  /** `ReleaseOnCancel`: gives the lease back at SIGTERM. */
  readonly release: boolean;
  /** The place and text of the line with which a container ends that has lost the Lease. */
  readonly lastLine: readonly [source: string, text: string];
  readonly onStartedLeading: () => void;
  readonly onStoppedLeading: () => void;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'elector', LeaderElector> {}
}

/**
 * Elects one of several processes by a Lease: the holder renews every 2 s, another takes over when
 * it has seen no renewal for 15 s. A holder that could not renew for 10 s ends; without a container it goes to standby.
 * Models: client-go tools/leaderelection
 */
export class LeaderElector implements Part {
  readonly state = {
    election: usualElection(''),
    /** These two belong to the process's `ComponentConnection`. */
    kubeconfig: null as ConnectionState['kubeconfig'],
    trouble: null as ConnectionState['trouble'],
    leading: false,
    /** Lease as last seen, and when it was seen to change. */
    observed: undefined as Lease | undefined,
    observedAt: 0,
    renewedAt: 0,
    /** Time of the next attempt. */
    nextAt: 0,
  };
  readonly handlers = {
    tick: () => this.#tick(),
    got: (a: Answer) => this.#got(a),
    written: (a: Answer) => this.#written(a),
  };
  readonly #actor: Actor;
  readonly #api: ApiClient;
  readonly #options: LeaderElectorOptions;
  #identity = { incarnation: -1, text: '' };

  constructor(actor: Actor, api: ApiClient, options: LeaderElectorOptions) {
    this.#actor = actor;
    this.#api = api;
    this.#options = options;
    this.state.election = usualElection(options.lease);
    actor.addPart('elector', this);
  }

  /** Whether it holds the lease now. */
  get leading(): boolean {
    return this.#actor.up && this.state.leading;
  }

  onStart(): void {
    const s = this.state;
    s.leading = false;
    s.observed = undefined;
    s.observedAt = 0;
    s.trouble = null;
    this.#arm(s.election.isOn ? this.#actor.prng.int(s.election.retryUs) : 0);
  }

  onStop(how: StopKind): void {
    if (
      how !== 'term' ||
      !this.state.leading ||
      !this.#options.release ||
      !this.state.election.isOn
    )
      return;
    const now = rfc3339Micro(this.#actor.now);
    const spec = {
      ...this.state.observed?.spec,
      holderIdentity: '',
      leaseDurationSeconds: 1,
      renewTime: now,
      acquireTime: now,
    };
    const body: Lease = { ...this.state.observed, spec };
    this.#api.update(this.#path, body, 'elector.written', undefined);
  }

  /** Host and a UUID of the process: a new one after each start. */
  get identity(): string {
    const { machine, name, incarnation } = this.#actor;
    if (this.#identity.incarnation === incarnation) return this.#identity.text;
    const [here, there] = [`${name} ${incarnation}`, `${incarnation} ${name}`];
    const all = hashHex(hashString(here)) + hashHex(hashString(there));
    const parts = [all.slice(0, 8), all.slice(8, 12), all.slice(12, 16), all.slice(16, 20)];
    this.#identity = { incarnation, text: `${machine}_${parts.join('-')}-${all.slice(20, 32)}` };
    return this.#identity.text;
  }

  get #leases(): string {
    return `/apis/coordination.k8s.io/v1/namespaces/${this.state.election.namespace}/leases`;
  }

  get #path(): string {
    return `${this.#leases}/${this.state.election.lease}`;
  }

  get #seconds(): number {
    return Math.floor(this.state.election.leaseUs / SECOND);
  }

  #arm(delayUs: number): void {
    this.state.nextAt = this.#actor.now + delayUs;
    this.#actor.after(delayUs, 'elector.tick', undefined);
  }

  #tick(): void {
    const s = this.state;
    if (this.#actor.now !== s.nextAt) return;
    const { isOn, retryUs, renewUs } = s.election;
    if (!isOn) {
      s.leading = true;
      this.#options.onStartedLeading();
      return;
    }
    if (s.leading) {
      this.#arm(retryUs);
      if (this.#actor.now - s.renewedAt > renewUs) this.#lose();
      else if (s.observed?.spec?.holderIdentity === this.identity) this.#write(s.observed);
      else if (s.observed) this.#api.get(this.#path, 'elector.got', undefined);
      return;
    }
    const wait = retryUs + this.#actor.prng.int(Math.floor(retryUs * 1.2));
    this.#arm(wait);
    this.#api.get(this.#path, 'elector.got', undefined);
  }

  #got({ response }: Answer): void {
    if (response.code === 404) {
      this.#create();
      return;
    }
    if (response.code !== 200) return;
    const lease = response.body as Lease;
    this.#observe(lease);
    const { holderIdentity = '', leaseDurationSeconds = this.#seconds } = lease.spec ?? {};
    const held = this.#actor.now < this.state.observedAt + leaseDurationSeconds * SECOND;
    if (holderIdentity !== '' && holderIdentity !== this.identity && held) return;
    this.#write(lease);
  }

  #observe(lease: Lease): void {
    const s = this.state;
    const old = s.observed?.spec;
    const changed =
      old?.renewTime !== lease.spec?.renewTime ||
      old?.holderIdentity !== lease.spec?.holderIdentity;
    if (changed) s.observedAt = this.#actor.now;
    s.observed = lease;
  }

  #create(): void {
    const now = rfc3339Micro(this.#actor.now);
    const body: Lease = {
      metadata: { name: this.state.election.lease, namespace: this.state.election.namespace },
      spec: {
        holderIdentity: this.identity,
        leaseDurationSeconds: this.#seconds,
        acquireTime: now,
        renewTime: now,
        leaseTransitions: 0,
      },
    };
    this.#api.create(this.#leases, body, 'elector.written', undefined);
  }

  #write(lease: Lease): void {
    const now = rfc3339Micro(this.#actor.now);
    const body = renewedLease(lease, this.identity, this.#seconds, now) ?? this.#taken(lease, now);
    this.#api.update(this.#path, body, 'elector.written', undefined);
  }

  #taken(lease: Lease, now: string): Lease {
    const own = lease.spec?.holderIdentity === this.identity;
    const spec = {
      ...lease.spec,
      holderIdentity: this.identity,
      leaseDurationSeconds: this.#seconds,
      renewTime: now,
      ...(own
        ? {}
        : { acquireTime: now, leaseTransitions: (lease.spec?.leaseTransitions ?? 0) + 1 }),
    };
    return { ...lease, spec };
  }

  #written({ response }: Answer): void {
    if (response.code !== 200 && response.code !== 201) {
      if (response.code === 409) this.state.observed = undefined;
      if (this.state.leading && response.code === 409) {
        this.#api.get(this.#path, 'elector.got', undefined);
      }
      return;
    }
    const lease = response.body as Lease;
    const former = this.state.observed?.spec?.holderIdentity;
    this.#observe(lease);
    const renew = parseRfc3339(lease.spec?.renewTime ?? '') ?? 0;
    if (this.#actor.now - renew > this.state.election.renewUs) return;
    this.state.renewedAt = this.#actor.now;
    if (this.state.leading) return;
    this.state.leading = true;
    this.#trace('BecameLeader', former?.split('_')[0]);
    this.#report('became leader');
    this.#arm(this.state.election.retryUs);
    this.#write(lease);
    this.#options.onStartedLeading();
  }

  /** `body` is the machine of the former holder. */
  #trace(verb: string, body?: string): void {
    const { namespace, lease } = this.state.election;
    noteAfterFault(this.#actor, { verb, object: `leases/${namespace}/${lease}`, body });
  }

  #report(what: string): void {
    const about = {
      kind: 'Lease',
      apiVersion: 'coordination.k8s.io/v1',
      namespace: this.state.election.namespace,
      name: this.state.election.lease,
    };
    const message = `${this.identity} ${what}`;
    this.#options.events.record({ about, type: 'Normal', reason: 'LeaderElection', message });
  }

  #lose(): void {
    const { now } = this.#actor;
    const { namespace, lease } = this.state.election;
    const container = ownContainer(this.#actor);
    const failed = `"Failed to renew lease" lock="${namespace}/${lease}" err="context deadline exceeded"`;
    container?.log(klog('I', now, 'leaderelection.go:304', failed));
    container?.exit({ kind: 'lease', log: klog('E', now, ...this.#options.lastLine) }, 1);
    this.state.leading = false;
    this.state.observed = undefined;
    this.#trace('LostLease');
    this.#report('stopped leading');
    this.#arm(100 * MS);
    this.#options.onStoppedLeading();
  }
}
