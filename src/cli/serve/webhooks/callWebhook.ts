import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request as post } from 'node:https';
import type { MutatingWebhook } from '../../../engine/api/admissionregistration/webhookFields.ts';
import { parseGoJson } from '../../../go/json/parseGoJson.ts';
import { BODY_BYTES_MAX } from '../../../engine/apiserver/body/readBody.ts';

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

type Json = Readonly<Record<string, unknown>> | null | undefined;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

async function exchange(
  hook: MutatingWebhook,
  review: object,
  signal: AbortSignal,
): Promise<string> {
  const { url = '', caBundle } = hook.clientConfig ?? {};
  const headers = { 'Content-Type': 'application/json', Accept: 'application/json' };
  const trust = caBundle ? { ca: Buffer.from(caBundle, 'base64') } : {};
  const request = post(`${url}?timeout=${hook.timeoutSeconds}s`, {
    method: 'POST',
    headers,
    signal,
    agent: false,
    ...trust,
  });
  // A later error also ends the response's stream.
  request.on('error', () => undefined).end(JSON.stringify(review));
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk as string;
    if (text.length > BODY_BYTES_MAX) throw new Error('the response is too large');
  }
  if (response.statusCode !== 200)
    throw new Error(`the server answered with status ${response.statusCode}`);
  return text;
}

function parseAnswer(text: string, uid: string): WebhookAnswer {
  const response = (parseGoJson(text).value as Json)?.['response'] as Json;
  if (response?.['uid'] !== uid)
    return { error: `received invalid webhook response: expected response.uid="${uid}"` };
  const { allowed, warnings, patch } = response;
  const { code, reason, message } = (response['status'] as Json) ?? {};
  return {
    allowed: allowed === true,
    code: typeof code === 'number' && code >= 400 && code < 600 ? Math.floor(code) : 400,
    reason: textOf(reason),
    message: textOf(message),
    warnings: Array.isArray(warnings) ? warnings.map(textOf) : [],
    ...(patch ? { patch: parseGoJson(Buffer.from(textOf(patch), 'base64').toString()).value } : {}),
  };
}

/** Posts an AdmissionRequest to a webhook's URL. Redirects are not followed. */
export async function callWebhook(hook: MutatingWebhook, request: object): Promise<WebhookAnswer> {
  const uid = randomUUID();
  const version = hook.admissionReviewVersions?.find((v) => v === 'v1' || v === 'v1beta1');
  const review = {
    kind: 'AdmissionReview',
    apiVersion: `admission.k8s.io/${version}`,
    request: { uid, ...request },
  };
  const signal = AbortSignal.timeout((hook.timeoutSeconds ?? 10) * 1000);
  try {
    return parseAnswer(await exchange(hook, review, signal), uid);
  } catch (error) {
    const why = signal.aborted ? 'context deadline exceeded' : (error as Error).message;
    return { error: `failed to call webhook: Post "${hook.clientConfig?.url}": ${why}` };
  }
}
