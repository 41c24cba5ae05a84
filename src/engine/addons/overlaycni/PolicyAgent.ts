import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { sameLabels } from '../../api/helpers/labelSelector.ts';
import type { NetworkPolicy } from '../../api/networking/networkpolicy/fields.ts';
import type { Informer } from '../../client/Informer.ts';
import type { Cni } from '../../network/cni/Cni.ts';
import type { PodFirewall } from '../../network/cni/policy/PodFirewall.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { MS } from '../../sim/time.ts';
import type { PolicyModels } from './PolicyModels.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';
import { changesTables, POD_IP, POD_UID } from './podAddress.ts';
import { NodeTable, BY_UID } from './NodeTable.ts';
import { sharing } from '../../sim/sharing.ts';
import { uidOnNode } from '../../api/core/pod/mirror.ts';

/** Time for which changes are batched before the kernel is updated. */
const GATHER_US = 10 * MS;

/** Dependencies of the agent. */
export interface PolicyAgentOptions {
  readonly api: ApiClient;
  readonly policies: Informer<NetworkPolicy>;
  /** Both are watched only while there is a policy. */
  readonly pods: Informer<Pod>;
  readonly namespaces: Informer<Namespace>;
  /** Returns the CNI plugin of the agent's machine. */
  readonly cni: () => Cni;
  readonly firewall: () => PodFirewall;
  readonly models: PolicyModels;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'policyAgent', PolicyAgent> {}
}

/**
 * The half of the CNI that enforces NetworkPolicies: it follows policies, Pods and namespaces, and
 * writes into its node's kernel what the node's own Pods may send and get. A new Pod's rules are
 * there before its containers start. Connections that are open already stay open.
 * Models: sigs.k8s.io/kube-network-policies, projectcalico felix
 */
export class PolicyAgent implements Part {
  readonly state = {
    /** A sync is due. */
    due: false,
    syncs: 0,
  };
  readonly handlers = {
    sync: () => this.#sync(),
    /** Called when the CNI plugin has assigned a Pod's address. */
    podChanged: (ip: string | undefined) => {
      if (ip) this.#announce(ip);
      this.#ask();
    },
    announced: (_: Answer) => undefined,
  };
  readonly #actor: Actor;
  readonly #o: PolicyAgentOptions;
  /** Derived; undefined while there is no policy. */
  #table: NodeTable | undefined;

  constructor(actor: Actor, options: PolicyAgentOptions) {
    this.#actor = actor;
    this.#o = options;
    actor.addPart('policyAgent', this);
    const { policies, pods, namespaces } = options;
    const ask = (): void => this.#ask();
    const asLabelled = (old: Namespace, now: Namespace): void => {
      if (!sameLabels(old, now)) this.#ask();
    };
    policies.onEvent({ add: () => this.#begin(), update: ask, delete: ask });
    namespaces.onEvent({ add: ask, update: asLabelled, delete: ask });
    const podChanged = (pod: Pod): void => {
      this.#table?.podChanged(pod);
      this.#ask();
    };
    pods.onEvent({
      add: podChanged,
      update: (old, now) => {
        // After a relist the same name can be another Pod.
        if (uidOnNode(old) !== uidOnNode(now))
          for (const pod of [old, now]) this.#table?.podChanged(pod);
        if (changesTables(old, now)) podChanged(now);
      },
      delete: podChanged,
    });
    for (const i of [policies, pods, namespaces]) i.onSynced(ask);
  }

  /** Pods and policies that the agents of all nodes have visited while there was a policy. */
  get visits(): number {
    return this.#o.models.visits;
  }

  onStart(): void {
    this.state.due = false;
    this.#table = undefined;
  }

  rebuild(): void {
    this.#o.models.forget();
    this.#table = undefined;
  }

  #begin(): void {
    this.#o.pods.start();
    this.#o.namespaces.start();
    this.#ask();
  }

  #ask(): void {
    if (this.state.due || !this.#o.policies.synced) return;
    const idle = this.#o.firewall().state.table === null;
    if (idle && this.#o.policies.state.store.size === 0) return;
    this.state.due = true;
    this.#actor.after(GATHER_US, 'policyAgent.sync', undefined);
  }

  #sync(): void {
    this.state.due = false;
    const { policies, pods, namespaces } = this.#o;
    if (policies.state.store.size === 0) {
      pods.stop();
      namespaces.stop();
      this.rebuild();
      this.#write(null);
    } else if (pods.synced && namespaces.synced) {
      if (!sharing.on) this.rebuild();
      this.#table ??= new NodeTable(pods);
      this.#write(this.#table.update(this.#o.models.at(this.#o), this.#o.cni().state.leases));
    }
  }

  /** Publishes a new address at once, as Calico does. The kubelet reports it only after the containers have started. */
  #announce(ip: string): void {
    const { api, policies, pods, cni } = this.#o;
    if (policies.state.store.size === 0) return;
    const [pod] = pods.byIndex(BY_UID, cni().ownerOf(ip) ?? '');
    if (!pod) return;
    const { name, namespace, uid } = pod.metadata!;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    const metadata = { annotations: { [POD_IP]: ip, [POD_UID]: uid } };
    api.patch(path, { metadata }, 'policyAgent.announced', undefined);
  }

  #write(table: PodFirewall['state']['table']): void {
    this.#o.firewall().replace(table);
    this.state.syncs++;
    const { sim } = this.#actor;
    if (sim.root === 0) return;
    const num = Object.keys(table ?? {}).length;
    sim.note(this.#actor, { kind: 'work', verb: 'SyncPolicies', object: '', num });
  }
}
