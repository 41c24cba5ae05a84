import { parseNatively } from '../../go/json/parseGoJson.ts';
import { base64Text } from '../../go/base64.ts';
import type { Attributes } from '../admission/Attributes.ts';
import { admissionRequest } from '../admission/policyEvaluation.ts';
import type { Phase, WebhookAnswer, WebhookCall } from './WebhookCall.ts';

const OPTIONS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' };

type Json = Readonly<Record<string, unknown>> | null | undefined;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Returns a new object as mutating webhooks get it: before its uid and generated name are set. */
function withoutIdentity(a: Attributes): Attributes {
  const { uid: _, creationTimestamp: __, name: given, ...metadata } = a.object?.metadata ?? {};
  const name = given === a.name ? given : '';
  return { ...a, name, object: { ...a.object, metadata: name ? { name, ...metadata } : metadata } };
}

/** Returns what the webhooks of a phase are told of a request. */
export function questionOf(phase: Phase, a: Attributes): Pick<WebhookCall, 'request' | 'identity'> {
  const creates = a.operation === 'CREATE';
  const shown = creates && phase === 'mutating' ? withoutIdentity(a) : a;
  const { name = '', uid = '' } = a.object?.metadata ?? {};
  const request = {
    ...admissionRequest(shown),
    object: shown.object ?? null,
    oldObject: a.old ?? null,
    options:
      a.operation === 'CONNECT'
        ? null
        : { kind: OPTIONS[a.operation], apiVersion: 'meta.k8s.io/v1' },
  };
  return creates && phase === 'validating' ? { request, identity: { name, uid } } : { request };
}

/** Returns the AdmissionReview that is posted, in the first version that both sides know. */
export function reviewText({ hook, request }: WebhookCall, uid: string): string {
  const version = hook.admissionReviewVersions?.find((v) => v === 'v1' || v === 'v1beta1');
  return JSON.stringify({
    kind: 'AdmissionReview',
    apiVersion: `admission.k8s.io/${version}`,
    request: { uid, ...request },
  });
}

/** Reads the AdmissionReview with which a webhook has answered. Models: webhook/request VerifyAdmissionResponse */
export function parseAnswer(text: string, uid: string): WebhookAnswer {
  const invalid = (why: string) => ({ error: `received invalid webhook response: ${why}` });
  const response = (parseNatively(text) as Json)?.['response'] as Json;
  if (!response) return invalid('webhook response was absent');
  if (response['uid'] !== uid)
    return invalid(`expected response.uid="${uid}", got "${textOf(response['uid'])}"`);
  const { allowed, warnings, patch } = response;
  const { code, reason, message } = (response['status'] as Json) ?? {};
  return {
    allowed: allowed === true,
    code: typeof code === 'number' && code >= 400 && code < 600 ? Math.floor(code) : 400,
    reason: textOf(reason),
    message: textOf(message),
    warnings: Array.isArray(warnings) ? warnings.map(textOf) : [],
    ...(patch ? { patch: parseNatively(base64Text(textOf(patch))) ?? {} } : {}),
  };
}
