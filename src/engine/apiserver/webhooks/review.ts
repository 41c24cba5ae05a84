import type { MutatingWebhook } from '../../api/admissionregistration/webhookFields.ts';
import type { Attributes } from '../admission/Attributes.ts';
import { admissionRequest } from '../admission/policyEvaluation.ts';
import type { Phase, WebhookCall } from './WebhookCall.ts';

const OPTIONS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' };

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

/** Returns the first version of AdmissionReview that both sides know. */
export function reviewVersion({ admissionReviewVersions: all }: MutatingWebhook): string {
  return all?.find((version) => version === 'v1' || version === 'v1beta1') ?? 'v1';
}

/** Returns the AdmissionReview that is posted. */
export function reviewText({ hook, request }: WebhookCall, uid: string): string {
  return JSON.stringify({
    kind: 'AdmissionReview',
    apiVersion: `admission.k8s.io/${reviewVersion(hook)}`,
    request: { uid, ...request },
  });
}
