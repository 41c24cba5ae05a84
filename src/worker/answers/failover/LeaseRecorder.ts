import type { Lease } from '../../../engine/api/coordination/lease/fields.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Answer } from '../../../engine/client/ApiClient.ts';
import type { LeaderElector } from '../../../engine/client/LeaderElector.ts';
import type { Actor } from '../../../engine/sim/Actor.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Condition, Takeover } from '../../../protocol/failover.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { conditionOf } from './memberStates.ts';

type Candidate = Actor & { readonly elector: LeaderElector };

/** A stored version of the Lease. */
interface Write {
  readonly revision: number;
  /** The holder's identity; '' after a release. */
  readonly holder: string;
  readonly at: number;
  readonly durationUs: number;
  /** The processes when it was stored, and when the next renewal was overdue. */
  readonly conditions: readonly Condition[];
  overdue?: readonly Condition[];
}

/** Renewals of the old holder that a takeover reports. */
const RENEWALS = 3;

/** Follows a cluster step by step and collects the writes and reads of one component's Lease. */
export class LeaseRecorder {
  readonly #cluster: Cluster;
  readonly #lease: string;
  readonly #processes: readonly Candidate[];
  readonly #writes: Write[] = [];
  readonly #looks: Takeover['looks'][number][] = [];
  #leading: readonly boolean[];

  constructor(cluster: Cluster, lease: string, processes: readonly Candidate[]) {
    this.#cluster = cluster;
    this.#lease = lease;
    this.#processes = processes;
    this.#leading = processes.map((p) => p.elector.leading);
    this.#readStore();
  }

  /** Reads the effects of the last step. Returns the takeover that it completed, if any. */
  read(): Omit<Takeover, 'waiting'> | undefined {
    const { current, now } = this.#cluster.sim;
    if (current.what.startsWith('etcd.')) this.#readStore();
    const by = this.#processes.findIndex((p) => p.id === current.to && p.up);
    const process = this.#processes[by];
    if (!process) return undefined;
    const { leading } = process.elector;
    const was = this.#leading[by];
    this.#leading = this.#processes.map((p) => p.elector.leading);
    if (!leading && this.#isRead(process)) this.#looks.push({ by, at: now });
    return leading && !was ? this.#takeover(by) : undefined;
  }

  /** Returns whether the last step gave a process the Lease that it had requested. */
  #isRead(process: Candidate): boolean {
    const { response } = (this.#cluster.sim.current.data ?? {}) as Partial<Answer>;
    return response?.code === 200 && response.body === process.elector.state.observed;
  }

  get #retryUs(): number {
    return Math.max(...this.#processes.map((p) => p.elector.state.election.retryUs));
  }

  #conditions(): readonly Condition[] {
    return this.#processes.map((p) => conditionOf(this.#cluster, p, this.#processes));
  }

  #readStore(): void {
    const key = `/registry/leases/kube-system/${this.#lease}`;
    const kv = newestMember(this.#cluster).state.kvs.get(key);
    const last = this.#writes.at(-1);
    if (last && this.#cluster.sim.now > last.at + this.#retryUs)
      last.overdue ??= this.#conditions();
    if (!kv || kv.modRevision <= (last?.revision ?? 0)) return;
    const { spec } = kv.value as Lease;
    this.#writes.push({
      revision: kv.modRevision,
      holder: spec?.holderIdentity ?? '',
      at: parseRfc3339(spec?.renewTime ?? '') ?? 0,
      durationUs: (spec?.leaseDurationSeconds ?? 0) * SECOND,
      conditions: this.#conditions(),
    });
  }

  #takeover(to: number): Omit<Takeover, 'waiting'> | undefined {
    const { identity } = this.#processes[to]!.elector;
    const taken = this.#writes.at(-1);
    const earlier = this.#writes.slice(0, -1);
    const held = earlier.findLast((w) => w.holder !== '');
    if (taken?.holder !== identity || !held || held.holder === identity) return undefined;
    const machines = this.#processes.map((p) => p.machine);
    const from = machines.indexOf(held.holder.split('_')[0]!);
    if (from < 0) return undefined;
    const released = earlier.at(-1) === held ? undefined : earlier.at(-1);
    const renewals = earlier.filter((w) => w.holder === held.holder).slice(-RENEWALS);
    const after = this.#conditions();
    const during = released?.conditions ?? held.overdue ?? after;
    return {
      lease: this.#lease,
      machines,
      from,
      to,
      durationUs: held.durationUs,
      renewUs: this.#processes[from]!.elector.state.election.retryUs,
      renewals: renewals.map((w) => w.at),
      releasedAt: released?.at,
      looks: this.#looks.filter((l) => l.at >= renewals[0]!.at && l.at <= taken.at),
      takenAt: taken.at,
      conditions: { before: held.conditions, during, after },
    };
  }
}
