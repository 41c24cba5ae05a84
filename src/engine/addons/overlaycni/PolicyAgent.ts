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
import type { PolicyWorld } from './compilePolicies.ts';
import { peerNamespaces, policyTable } from './compilePolicies.ts';
import type { Answer, ApiClient } from '../../client/ApiClient.ts';

/** Time for which changes are batched before the kernel is updated. */
const GATHER_US = 10 * MS;

/** Index of Pods by their uid. */
export const BY_UID = 'uid';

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

/** Annotations with a Pod's address, and with its uid so that a copy of the Pod does not inherit it. */
const POD_IP = 'overlay-cni/podIP';
const POD_UID = 'overlay-cni/podUID';

function addressOf({ metadata, status }: Pod): string | undefined {
  const { annotations, uid } = metadata!;
  return status?.podIP || (annotations?.[POD_UID] === uid ? annotations?.[POD_IP] : undefined);
}

function withAddress(pod: Pod): Pod {
  const podIP = addressOf(pod);
  return podIP && !pod.status?.podIP ? { ...pod, status: { ...pod.status, podIP } } : pod;
}

function addressChanged(old: Pod, now: Pod): boolean {
  return (
    addressOf(old) !== addressOf(now) ||
    old.status?.phase !== now.status?.phase ||
    !sameLabels(old, now)
  );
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
    /** Called when the CNI plugin has assigned or released a Pod's address. */
    podChanged: (ip: string | undefined) => {
      if (ip) this.#announce(ip);
      this.#ask();
    },
    announced: (_: Answer) => undefined,
  };
  readonly #actor: Actor;
  readonly #o: PolicyAgentOptions;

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
    pods.onEvent({
      add: ask,
      update: (old, now) => void (addressChanged(old, now) && this.#ask()),
      delete: ask,
    });
    for (const i of [policies, pods, namespaces]) i.onSynced(ask);
  }

  onStart(): void {
    this.state.due = false;
  }

  rebuild(): void {
    this.#o.models.forget();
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
      this.#write(null);
    } else if (pods.synced && namespaces.synced) {
      const version = [policies, pods, namespaces].map((i) => i.state.resourceVersion).join(' ');
      const compiled = this.#o.models.of(version, () => this.#world());
      this.#write(policyTable(compiled, this.#localPods()));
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

  #world(): PolicyWorld {
    const world = { policies: this.#o.policies.list(), namespaces: this.#o.namespaces.list() };
    const names = peerNamespaces(world);
    const pods = names ? [] : this.#o.pods.list();
    for (const name of names ?? []) this.#o.pods.eachIn(name, (pod) => void pods.push(pod));
    return { ...world, pods: pods.map(withAddress) };
  }

  /** Reads the plugin's leases, because the API gets an address only after the Pod has it. */
  #localPods(): (readonly [string, Pod])[] {
    const out: (readonly [string, Pod])[] = [];
    this.#o.cni().state.leases.forEach((uid, ip) => {
      const [pod] = this.#o.pods.byIndex(BY_UID, uid);
      if (pod) out.push([ip, pod]);
    });
    return out;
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
