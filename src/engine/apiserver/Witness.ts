import type { ResourceQuota } from '../api/core/resourcequota/fields.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { ApiCall, ApiResponse } from '../api/Request.ts';
import type { EtcdRequest } from '../etcd/EtcdApi.ts';
import type { Charge } from './admission/resourceQuota.ts';

/** A webhook that was asked. */
export interface AskedWebhook {
  readonly name: string;
  /** The name of its configuration. */
  readonly configuration: string;
  /** Why the call has failed. Its `failurePolicy` has then decided. */
  readonly error?: string;
}

/** A step in the handling of a request. Those from `defaulted` on repeat when it is computed again. */
export type RequestNote =
  | { readonly step: 'authorized' }
  | { readonly step: 'defaulted'; readonly before: KubeObject; readonly after: KubeObject }
  | {
      readonly step: 'mutated';
      readonly plugin: string;
      readonly webhook?: AskedWebhook;
      readonly before: KubeObject | undefined;
      readonly after: KubeObject | undefined;
    }
  /** Mutating admission has passed. */
  | { readonly step: 'admitted' }
  /** Validating admission begins. */
  | { readonly step: 'validated' }
  /** A webhook has admitted the object as it is, or its failure is ignored. */
  | { readonly step: 'passed'; readonly plugin: string; readonly webhook: AskedWebhook }
  | { readonly step: 'denied'; readonly plugin: string; readonly webhook?: AskedWebhook }
  | { readonly step: 'charged'; readonly quota: ResourceQuota; readonly charge: Charge }
  /** A transaction goes to etcd; `procedure` is that of its task. */
  | {
      readonly step: 'sent';
      readonly procedure: string;
      readonly key: string;
      readonly request: EtcdRequest;
    }
  | { readonly step: 'answered'; readonly response: ApiResponse };

/** Receives the steps of requests. Readers set it on a copy of the cluster; it must change nothing. */
export type Witness = (call: ApiCall, note: RequestNote) => void;
