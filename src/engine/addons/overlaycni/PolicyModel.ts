import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { NetworkPolicy } from '../../api/networking/networkpolicy/fields.ts';
import type { Cached } from '../../client/CacheIndexes.ts';
import type { Informer } from '../../client/Informer.ts';
import type { PodPolicies } from '../../network/cni/policy/PolicyTable.ts';
import { MapFollower } from '../../sim/MapFollower.ts';
import { PMap } from '../../sim/PMap.ts';
import type { CompiledPolicy, PolicySource } from './compilePolicies.ts';
import { compilePolicy, rowOf } from './compilePolicies.ts';
import { changesTables, withAddress } from './podAddress.ts';
import type { Selection } from './Selection.ts';
import { isSelected, podTerms, requiredLabel, selectionTerm } from './Selection.ts';
import { TermIndex } from './TermIndex.ts';

/** The caches of an agent. */
export interface PolicyCaches {
  readonly policies: Informer<NetworkPolicy>;
  readonly pods: Informer<Pod>;
  readonly namespaces: Informer<Namespace>;
}

/** The term of the policies that select namespaces by label. */
const NAMESPACES = 'namespaces';

function candidatesOf(pods: Informer<Pod>, selection: Selection): readonly Pod[] {
  const { namespace } = selection;
  if (namespace === undefined) return pods.list();
  const label = requiredLabel(selection);
  if (label) return pods.byLabel(namespace, ...label);
  const all: Pod[] = [];
  pods.eachIn(namespace, (pod) => void all.push(pod));
  return all;
}

/**
 * All policies, compiled. It follows the caches of any agent, forwards or backwards, and compiles
 * only the policies that a difference concerns.
 */
export class PolicyModel {
  /** By `namespace/name`. */
  readonly compiled = new PMap<string, CompiledPolicy>();
  /** Pods and policies visited so far: the measure of its work. */
  visits = 0;
  readonly #bySubject = new TermIndex();
  readonly #byRead = new TermIndex();
  readonly #policies = new MapFollower<Cached<NetworkPolicy>>();
  readonly #namespaces = new MapFollower<Cached<Namespace>>();
  readonly #pods = new MapFollower<Cached<Pod>>();
  #policiesVersion = '';

  /** Brings the model to the content of these caches. */
  follow(caches: PolicyCaches): void {
    const stale = new Set(this.#changedPolicies(caches.policies));
    if (this.#namespaces.changes(caches.namespaces.state.store).length > 0)
      for (const key of this.#byRead.find([NAMESPACES])) stale.add(key);
    for (const pod of this.#changedPods(caches.pods))
      for (const key of this.#readers(pod)) stale.add(key);
    const source: PolicySource = {
      namespaces: () => caches.namespaces.list(),
      candidates: (selection) =>
        this.#counted(candidatesOf(caches.pods, selection)).map(withAddress),
    };
    for (const key of this.#counted([...stale])) {
      const policy = caches.policies.get(key);
      this.#set(key, policy && compilePolicy(policy, source));
    }
  }

  /** Returns a Pod's row of its node's table; undefined when no policy isolates it. */
  rowOf(pod: Pod): PodPolicies | undefined {
    const keys = this.#counted(this.#bySubject.find(podTerms(pod))).sort();
    return rowOf(
      pod,
      keys.map((key) => this.compiled.get(key)!),
    );
  }

  /** Each agent has its own cache of policies, so they are compared by version. */
  #changedPolicies({ state }: Informer<NetworkPolicy>): readonly string[] {
    if (state.resourceVersion === this.#policiesVersion) return [];
    this.#policiesVersion = state.resourceVersion;
    const version = (c: Cached<NetworkPolicy> | undefined) => c?.object.metadata?.resourceVersion;
    return this.#policies
      .changes(state.store)
      .filter(({ old, now }) => version(old) !== version(now))
      .map(({ key }) => key);
  }

  /** Returns both versions of each Pod whose change matters. */
  #changedPods({ state }: Informer<Pod>): readonly Pod[] {
    if (this.compiled.size === 0) {
      this.#pods.skipTo(state.store);
      return [];
    }
    return this.#pods.changes(state.store).flatMap(({ old, now }) => {
      const both = [old?.object, now?.object].filter((pod) => pod !== undefined);
      const isSamePod = both[0]!.metadata?.uid === both[1]?.metadata?.uid;
      return isSamePod && !changesTables(both[0]!, both[1]!) ? [] : both;
    });
  }

  #readers(pod: Pod): readonly string[] {
    return this.#counted(this.#byRead.find(podTerms(pod))).filter((key) =>
      this.compiled.get(key)!.reads.some((selection) => isSelected(selection, pod)),
    );
  }

  #set(key: string, policy: CompiledPolicy | undefined): void {
    if (policy) this.compiled.set(key, policy);
    else this.compiled.delete(key);
    this.#bySubject.set(key, policy ? [selectionTerm(policy.subject)] : []);
    const reads = policy?.reads.map(selectionTerm) ?? [];
    this.#byRead.set(key, policy?.readsNamespaces ? [NAMESPACES, ...reads] : reads);
  }

  #counted<T extends readonly unknown[]>(list: T): T {
    this.visits += list.length;
    return list;
  }
}
