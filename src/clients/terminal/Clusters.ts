import type { ProfileRow } from '../../protocol/profiles.ts';
import type { Order, Results } from '../../protocol/orders.ts';

/** Sends an order or a question to the host of the clusters. */
export type SendOrder = <A extends Order['ask']>(
  order: Extract<Order, { ask: A }>,
) => Promise<Results[A]>;

/** The size of a new profile, and whether it lacks kube-proxy. */
export interface ProfileSize {
  readonly controlPlanes: number;
  readonly workers: number;
  readonly kubeProxy?: false;
}

/** The shell user's clusters: minikube's profiles, kubectl's contexts. */
export interface Clusters {
  /** Lists the profiles, sorted by name. */
  list(): Promise<readonly ProfileRow[]>;
  /** Switches to another profile. Rejects when there is none of that name. */
  open(name: string): Promise<void>;
  /** Creates a profile and opens it. Rejects with the reason if that is not possible. */
  start(name: string, size: ProfileSize): Promise<void>;
  /** Replaces the cluster of a profile, which must be the open one, by an empty one. */
  renew(name: string): Promise<void>;
  /** Deletes a profile that is not open. */
  remove(name: string): Promise<void>;
  /** Reaches the machines of the open profile. */
  readonly order: SendOrder;
  /** Returns whether the open profile has a machine of a name. */
  readonly hasMachine: (name: string) => boolean;
}
