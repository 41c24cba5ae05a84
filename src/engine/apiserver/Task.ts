import type { PodTemplate } from '../api/helpers/podTemplate.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { EtcdCompare, EtcdOp } from '../etcd/EtcdApi.ts';
import type { Prng } from '../sim/Prng.ts';
import type { Trace } from '../sim/Trace.ts';
import type { SimTime } from '../sim/time.ts';
import type { HostServices } from './HostServices.ts';
import type { ApiCall, ApiResponse } from '../api/Request.ts';
import type { ServerSettings } from './start/ServerSettings.ts';
import type { Witness } from './Witness.ts';

/**
 * A read-modify-write of one key for a request. It is plain data, because it is stored in the queue
 * during calls to etcd; it refers to its procedure by name.
 */
export interface Task<D = unknown> {
  readonly call: ApiCall;
  readonly procedure: string;
  readonly key: string;
  /** The procedure's own data. */
  readonly data: D;
  /** When true, the result is computed but not written. */
  readonly dryRun: boolean;
}

/** The action that a procedure computes from the current object. */
export type Outcome =
  | {
      readonly do: 'put';
      readonly object: KubeObject;
      readonly warnings?: readonly string[];
      /** Written in the same transaction, on further conditions. */
      readonly also?: readonly EtcdOp[];
      readonly when?: readonly EtcdCompare[];
    }
  | {
      readonly do: 'delete';
      /** Returned to the client in place of the removed object. */
      readonly instead?: KubeObject;
      readonly warnings?: readonly string[];
      readonly also?: readonly EtcdOp[];
    }
  | {
      readonly do: 'answer';
      readonly response: ApiResponse;
      /** The response's warnings, in case an unchanged object is written after all. */
      readonly warnings?: readonly string[];
    }
  | { readonly do: 'next'; readonly task: Task };

/** The step after a write: the response, or the next task. */
export type Step = { readonly response: ApiResponse } | { readonly task: Task };

/** A program that answers AdmissionReviews. */
export interface WebhookProgram {
  /** It can answer here, and not only on a real cluster. */
  readonly isSimulated: boolean;
  /** It serves a certificate that can be verified. */
  readonly hasCertificate: boolean;
}

/** Inputs of procedures: the server's watch cache, virtual time, seeded random numbers. */
export interface Environment {
  readonly now: SimTime;
  readonly prng: Prng;
  /** Returns an object of the watch cache; namespace '' for cluster scope. */
  get(resource: string, namespace: string, name: string): KubeObject | undefined;
  /** Objects of the watch cache in a namespace, in key order; '' for all. */
  list(resource: string, namespace: string): readonly KubeObject[];
  /** The Pods of a node; undefined when the cache is too small to have an index of them. */
  podsOn?(node: string): readonly KubeObject[] | undefined;
  /** Returns what the user says that an image does. Only the simulator's own warnings read it. */
  readonly describedImage?: ((image: string) => string | undefined) | undefined;
  /** Returns the program that would answer a webhook's calls in the Pods of a template. */
  readonly webhookProgram?:
    | ((template: PodTemplate, pullSecrets: readonly KubeObject[]) => WebhookProgram | undefined)
    | undefined;
  /** `--service-cluster-ip-range`; kubeadm's default when undefined. */
  readonly serviceCIDR?: string | undefined;
  /** kubeadm's when undefined. */
  readonly settings?: ServerSettings | undefined;
  /** Is undefined in the browser. */
  readonly host?: HostServices | undefined;
  readonly witness?: Witness | undefined;
  readonly onReason?: Trace['onReason'];
}

/**
 * One kind of write to the store. `compute` is called with the newest cached object, and again with
 * the stored one when that was stale. `done` is called with the object finally written or removed.
 * Models: apiserver pkg/storage/etcd3 GuaranteedUpdate
 */
export interface Procedure<D = never> {
  compute(task: Task<D>, current: KubeObject | undefined, env: Environment): Outcome;
  done(task: Task<D>, result: Written, env: Environment): Step;
}

/** The result of a task's write. */
export interface Written {
  /** The object as stored, or as it was when it was removed; with its resourceVersion. */
  readonly object: KubeObject;
  readonly removed: boolean;
  readonly created: boolean;
  readonly warnings: readonly string[];
}
