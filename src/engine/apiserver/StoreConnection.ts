import { goQuote } from '../go/goQuote.ts';
import type { EtcdActor } from '../etcd/EtcdActor.ts';
import type { Actor } from '../sim/Actor.ts';
import { SECOND } from '../sim/time.ts';
import { klog } from '../startup/klog.ts';
import { ownContainer } from '../startup/OwnContainer.ts';
import type { FailureCause } from '../startup/ProgramFailure.ts';
import { commandFailed } from '../startup/ServerStart.ts';
import type { ServerSettings } from './start/ServerSettings.ts';
import type { ServerCertificates } from './ServerCertificates.ts';
import {
  dateError,
  isIssuedBy,
  UNKNOWN_AUTHORITY,
  UNVERIFIED,
} from '../api/certificates/goVerify.ts';
import { ETCD_CA } from '../api/certificates/placeholders.ts';
import { ETCD_ALERT } from './start/ServerSettings.ts';

/** The time for which a starting server waits for a connection. Models: storagebackend/factory dialTimeout */
const DIAL_US = 20 * SECOND;

/** The interval of the lines about a failing connection. */
const REPORT_US = 5 * SECOND;

/** Where an API server finds the members of etcd. */
export interface Members {
  /** Returns the member on its own machine. */
  readonly member: () => Actor;
  /** Returns the member that listens at a URL while it runs. Without it the own member is used. */
  readonly memberAt?: ((url: string) => EtcdActor | undefined) | undefined;
}

/** An API server's choice among its `--etcd-servers`. */
export interface StoreState {
  readonly settings: ServerSettings;
  /** The machine of the member in use; '' for none. */
  storeAt: string;
  /** When the process ends unless it has connected; 0 once it has. */
  dialUntil: number;
  reportedAt: number;
}

type Refusal = Omit<FailureCause, 'log'> & { readonly address: string; readonly error: string };

/** Chooses the member of etcd that an API server uses, and reports when there is none. */
export class StoreConnection {
  readonly #actor: Actor;
  readonly #state: StoreState;
  readonly #members: Members;
  readonly #certificates: ServerCertificates;

  constructor(actor: Actor, state: StoreState, members: Members, certificates: ServerCertificates) {
    this.#certificates = certificates;
    this.#actor = actor;
    this.#state = state;
    this.#members = members;
  }

  /** The member that gets the requests. Without a connection, a stopped member of the machine refuses them. */
  get member(): Actor | undefined {
    const { storeAt } = this.#state;
    const own = this.#members.member();
    if (storeAt === this.#actor.machine) return own;
    if (storeAt === '') return own.up ? undefined : own;
    return this.#actor.sim.find(`${storeAt}/etcd`);
  }

  /** Whether the member is on another machine and does not answer. */
  get isLost(): boolean {
    const { member } = this;
    if (!member || member.machine === this.#actor.machine) return false;
    return !member.up || this.#actor.sim.silent(this.#actor, member);
  }

  /** Whether a linearizable read would succeed. */
  get hasQuorum(): boolean {
    const member = this.member as EtcdActor | undefined;
    return member?.up === true && !this.isLost && member.etcd.state.lead > 0;
  }

  onStart(): void {
    this.#state.dialUntil = this.#actor.now + DIAL_US;
    this.#state.reportedAt = 0;
  }

  /** Connects to the first member that answers. Without one it logs why, and ends a process that is starting. */
  dial(): void {
    const state = this.#state;
    if (!this.#members.memberAt) return;
    const results = state.settings.etcdServers.map((url) => this.#tryUrl(url));
    const found = results.find((result) => typeof result === 'string');
    state.storeAt = found ?? '';
    if (found === undefined) return this.#report(results as readonly Refusal[]);
    if (state.reportedAt > 0) {
      ownContainer(this.#actor)?.recover();
      if (this.#certificates.state.isRecorded)
        this.#actor.after(0, 'certificates.review', undefined);
    }
    state.dialUntil = 0;
    state.reportedAt = 0;
    return undefined;
  }

  /** Returns the machine of the member at a URL, or why there is no connection. */
  #tryUrl(url: string): string | Refusal {
    const { etcdHandshake, etcdServers } = this.#state.settings;
    const [, scheme, address = url] = /^(?:(https?):\/\/)?([\w.-]+:\d+)\/?$/.exec(url) ?? [];
    const refusal = (error: string, kind: FailureCause['kind'] = 'address'): Refusal => ({
      kind,
      address,
      error,
      ...(kind === 'address' && { setting: '--etcd-servers', value: etcdServers.join() }),
    });
    const dialling = 'transport: Error while dialing: dial tcp';
    if (address.includes('//'))
      return refusal(`${dialling}: address ${url}: too many colons in address`);
    const member = this.#members.memberAt!(`https://${address.replace('localhost', '127.0.0.1')}`);
    const refused = `${dialling} ${address}: connect: connection refused`;
    if (!member?.up) return refusal(refused, member ? 'dependency' : 'address');
    if (this.#actor.sim.silent(this.#actor, member))
      return refusal(`${dialling} ${address}: i/o timeout`, 'dependency');
    if (scheme === 'http') return refusal('error reading server preface: EOF');
    const clientError = member.clientError;
    if (clientError !== '')
      return refusal(`transport: authentication handshake failed: ${clientError}`, 'dependency');
    if (!etcdHandshake) return this.#ownRefusal(member, address) ?? member.machine;
    const { error, flag, value } = etcdHandshake;
    return { ...refusal(error, 'certificate'), setting: `--${flag}`, value };
  }

  /** Returns why etcd refuses the server's client certificate, and has it logged there. */
  #ownRefusal(member: EtcdActor, address: string): Refusal | undefined {
    const pair = this.#certificates.pair('etcd');
    if (!pair) return undefined;
    const { certificate, file } = pair;
    const expired = dateError(certificate, this.#actor.now);
    if (!expired && isIssuedBy(certificate, ETCD_CA)) return undefined;
    if (this.#actor.now >= this.#state.reportedAt + REPORT_US)
      member.logRejection(UNVERIFIED + (expired ?? UNKNOWN_AUTHORITY));
    const error = ETCD_ALERT + (expired ? 'expired certificate' : 'unknown certificate authority');
    const flag = { setting: '--etcd-certfile', value: file };
    return { kind: 'certificate', address, error, ...flag, ...(expired && { source: { file } }) };
  }

  #report(refusals: readonly Refusal[]): void {
    const state = this.#state;
    const { now } = this.#actor;
    const container = ownContainer(this.#actor);
    if (!container || now < state.reportedAt + REPORT_US) return;
    state.reportedAt = now;
    for (const { address, error, ...cause } of refusals) {
      const target = `{Addr: "${address}", ServerName: "${address}", }`;
      const text = `[core] [Channel #1 SubChannel #2] grpc: addrConn.createTransport failed to connect to ${target}. Err: connection error: desc = ${goQuote(error)}`;
      container.cripple({ ...cause, log: klog('W', now, 'logging.go:55', text) });
    }
    if (state.dialUntil === 0 || now < state.dialUntil) return;
    const { address: _, error: __, ...cause } = refusals[0]!;
    const log = commandFailed(now, 'error creating storage factory: context deadline exceeded');
    container.exit({ ...cause, log }, 1);
  }
}
