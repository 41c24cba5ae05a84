import type { ClusterKeys } from '../api/core/serviceaccount/token.ts';
import type { ApiCall, UserInfo } from '../api/Request.ts';
import type { WebhookCall } from './webhooks/WebhookCall.ts';

/**
 * The services that `kubarium serve` adds to an API server: everything that needs secrets or real
 * sockets. It is not state, and equal arguments give equal results.
 */
export interface HostServices extends ClusterKeys {
  /** Returns the public key for tokens as a JSON Web Key Set. */
  keySet(): object;
  /** Returns the user of a static bearer token. */
  staticUser(token: string): UserInfo | undefined;
  /** Asks a webhook on loopback. The host passes the request with that answer to the command `resume`. */
  callWebhook(call: ApiCall, asked: WebhookCall): void;
}
