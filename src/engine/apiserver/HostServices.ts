import type { ClusterKeys } from '../api/core/serviceaccount/token.ts';
import type { KubeObject } from '../api/meta/ObjectMeta.ts';
import type { Attributes } from './admission/Attributes.ts';
import type { ApiResponse, UserInfo } from '../api/Request.ts';

/** The result of the webhooks of one phase: the admitted object, or the response that ends the request. */
export type WebhookResult = { readonly object: KubeObject | undefined } | ApiResponse;

/**
 * Ends the handling of a request without a response. The host repeats the request with the command
 * `resume` when a webhook has answered.
 */
export const SUSPENDED: ApiResponse = { code: 102, body: {} };

/**
 * The services that `kubarium serve` adds to an API server: everything that needs secrets or real
 * sockets. It is not state, and equal arguments give equal results.
 */
export interface HostServices extends ClusterKeys {
  /** Returns the public key for tokens as a JSON Web Key Set. */
  keySet(): object;
  /** Returns the user of a static bearer token. */
  staticUser(token: string): UserInfo | undefined;
  /** Applies the responses of the matching webhooks; returns `SUSPENDED` when one is missing. */
  webhooks(phase: 'mutating' | 'validating', a: Attributes): WebhookResult;
}
