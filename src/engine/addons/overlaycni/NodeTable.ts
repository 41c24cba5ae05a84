import type { Pod } from '../../api/core/pod/fields.ts';
import { uidOnNode } from '../../api/core/pod/mirror.ts';
import type { Informer } from '../../client/Informer.ts';
import type { PodPolicies, PolicyTable } from '../../network/cni/policy/PolicyTable.ts';
import { MapFollower } from '../../sim/MapFollower.ts';
import type { PMap } from '../../sim/PMap.ts';
import type { CompiledPolicy } from './compilePolicies.ts';
import type { PolicyModel } from './PolicyModel.ts';
import { podTerms, selectionTerm } from './Selection.ts';
import { TermIndex } from './TermIndex.ts';

/** Index of Pods by their uid. */
export const BY_UID = 'uid';

/** The policy table of one node. An update computes only the rows that a change concerns. */
export class NodeTable {
  readonly #pods: Informer<Pod>;
  readonly #leases = new MapFollower<string>();
  readonly #policies = new MapFollower<CompiledPolicy>();
  /** The leased addresses, by the uid and the terms of their Pods. */
  readonly #addresses = new TermIndex();
  readonly #rows = new Map<string, PodPolicies>();
  readonly #stale = new Set<string>();
  #table: PolicyTable | undefined;

  constructor(pods: Informer<Pod>) {
    this.#pods = pods;
  }

  /** Must be called for each version of a Pod that is added, relabelled or deleted. */
  podChanged(pod: Pod): void {
    for (const ip of this.#addresses.find([uidOnNode(pod)])) this.#stale.add(ip);
  }

  /** `leases` are the CNI plugin's uids by address: the API gets an address only after the Pod has it. */
  update(model: PolicyModel, leases: PMap<string, string>): PolicyTable {
    const stale = this.#stale;
    for (const { key } of this.#leases.changes(leases)) stale.add(key);
    if (this.#table) for (const ip of this.#underChangedPolicies(model)) stale.add(ip);
    else this.#policies.skipTo(model.compiled);
    if (this.#table && stale.size === 0) return this.#table;
    for (const ip of stale) this.#compute(ip, leases.get(ip), model);
    stale.clear();
    const table: Record<string, PodPolicies> = {};
    leases.forEach((_, ip) => {
      const row = this.#rows.get(ip);
      if (row) table[ip] = row;
    });
    return (this.#table = table);
  }

  #underChangedPolicies({ compiled }: PolicyModel): readonly string[] {
    const changed = this.#policies.changes(compiled).flatMap(({ old, now }) => [old, now]);
    return this.#addresses.find(changed.flatMap((p) => (p ? selectionTerm(p.subject) : [])));
  }

  #compute(ip: string, uid: string | undefined, model: PolicyModel): void {
    const [pod] = uid === undefined ? [] : this.#pods.byIndex(BY_UID, uid);
    this.#addresses.set(ip, uid === undefined ? [] : [uid, ...(pod ? podTerms(pod) : [])]);
    const row = pod && model.rowOf(pod);
    if (row) this.#rows.set(ip, row);
    else this.#rows.delete(ip);
  }
}
