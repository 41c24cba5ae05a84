import type { MutatingWebhook } from '../../api/admissionregistration/webhookFields.ts';
import type { ApiCall, ApiResponse } from '../../api/Request.ts';

export type Phase = 'mutating' | 'validating';

/** The checked content of an AdmissionResponse, or why there is none. */
export type WebhookAnswer =
  | { readonly error: string }
  | {
      readonly allowed: boolean;
      readonly code: number;
      readonly reason: string;
      readonly message: string;
      readonly warnings: readonly string[];
      readonly patch?: unknown;
    };

/** A question to a webhook, without whose answer a request cannot go on. Plain data. */
export interface WebhookCall {
  readonly hook: MutatingWebhook;
  readonly phase: Phase;
  /** The key of its answer in the request. */
  readonly key: string;
  /** The AdmissionRequest, without its uid. */
  readonly request: object;
  /** The name and uid of a new object that a validating webhook sees. */
  readonly identity?: { readonly name: string; readonly uid: string };
}

/** The code of a response that is not sent. Its body is a list of `WebhookCall`. */
export const SUSPENDED = 102;

/** Returns the response that ends the handling of a request until some webhooks have answered. */
export function suspendedFor(body: readonly WebhookCall[]): ApiResponse {
  return { code: SUSPENDED, body };
}

/** Returns the outcome of a call that has brought no AdmissionReview. */
export function failedCall(why: string): WebhookAnswer {
  return { error: `failed to call webhook: ${why}` };
}

/** Returns the answers that a request has by their keys, in the order of their arrival. */
export function answersOf({ admission }: ApiCall): Readonly<Record<string, WebhookAnswer>> {
  return (admission?.answers ?? {}) as Record<string, WebhookAnswer>;
}

/** Returns the warnings in those answers. */
export function warningsOf(call: ApiCall): readonly string[] {
  return Object.values(answersOf(call)).flatMap((one) => ('error' in one ? [] : one.warnings));
}

/** Returns a request with a further answer, so that it can be handled again from its start. */
export function withAnswer(
  call: ApiCall,
  { key, identity }: Pick<WebhookCall, 'key' | 'identity'>,
  answer: WebhookAnswer,
): ApiCall {
  const answers = { ...answersOf(call), [key]: answer };
  return { ...call, admission: { ...call.admission, ...(identity && { identity }), answers } };
}
