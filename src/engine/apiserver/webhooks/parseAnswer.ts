import { decode } from '../../api/fields/decode.ts';
import type { TypeOf } from '../../api/fields/Field.ts';
import { bool, bytes, int32, list, obj, str, struct } from '../../api/fields/Field.ts';
import { base64Text } from '../../go/base64.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { JsonSyntaxError, parseGoJson } from '../../go/json/parseGoJson.ts';
import { reviewVersion } from './review.ts';
import type { Phase, WebhookAnswer, WebhookCall } from './WebhookCall.ts';
import { failedCall } from './WebhookCall.ts';

const STATUS = struct('v1.Status', { code: int32(), reason: str(), message: str() });

const RESPONSE = struct('v1.AdmissionResponse', {
  uid: str(),
  allowed: bool(),
  status: obj(() => STATUS, { pointer: true }),
  patch: bytes(),
  patchType: str({ pointer: true }),
  warnings: list(str()),
});

const REVIEW = struct('v1.AdmissionReview', {
  kind: str(),
  apiVersion: str(),
  response: obj(() => RESPONSE, { pointer: true }),
});

type Review = TypeOf<typeof REVIEW>;

/** Kubernetes' error for a patch from a validating webhook. */
export const PATCH_NOT_ALLOWED = 'validating webhook may not return response.patch';

const invalid = (why: string): WebhookAnswer => ({
  error: `received invalid webhook response: ${why}`,
});

function parseJson(text: string): { readonly value: unknown } | string {
  try {
    return parseGoJson(text);
  } catch (error) {
    if (error instanceof JsonSyntaxError) return error.message;
    throw error;
  }
}

/** Returns a review, or the error of Go's decoder. That assumes the expected type if none is named. */
function decodeReview(text: string, expected: string): Review | string {
  const json = parseJson(text);
  if (typeof json === 'string') return `couldn't get version/kind; json parse error: ${json}`;
  const { value, error } = decode(REVIEW, json.value);
  if (error !== undefined) return error;
  const review = (value ?? {}) as Review;
  const { kind = 'AdmissionReview', apiVersion = `admission.k8s.io/${expected}` } = review;
  const [, version] = /^admission\.k8s\.io\/(v1|v1beta1)$/.exec(apiVersion) ?? [];
  if (kind !== 'AdmissionReview' || !version)
    return `no kind "${kind}" is registered for version "${apiVersion}"`;
  if (version === expected) return review;
  return `converting (${version}.AdmissionReview) to (${expected}.AdmissionReview): unknown conversion`;
}

/** Returns what is wrong with a review of `v1`. Kubernetes checks none of this in `v1beta1`. */
function faultInV1(review: Review, phase: Phase, uid: string): string | undefined {
  const {
    apiVersion = '/',
    kind = '',
    response: { uid: given = '', patch, patchType } = {},
  } = review;
  if (given !== uid) return `expected response.uid="${uid}", got ${JSON.stringify(given)}`;
  if (!review.apiVersion || !kind)
    return `expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ${apiVersion}, Kind=${kind}`;
  if (phase === 'validating') {
    if (patch) return PATCH_NOT_ALLOWED;
    return patchType === undefined
      ? undefined
      : 'validating webhook may not return response.patchType';
  }
  if (patchType === undefined)
    return patch ? 'webhook returned response.patch but not response.patchType' : undefined;
  if (!patch) return 'webhook returned response.patchType but not response.patch';
  return patchType ? undefined : 'webhook returned invalid response.patchType of ""';
}

function wrongType(value: unknown, goType: string): string {
  const found = Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');
  return `json: cannot unmarshal ${found} into Go value of type jsonpatch.${goType}`;
}

/** Returns the operations of a patch, or the error of Go's decoder. */
function decodePatch(encoded: string): readonly unknown[] | string {
  const json = parseJson(base64Text(encoded));
  if (typeof json === 'string') return json;
  const operations = json.value ?? [];
  if (!Array.isArray(operations)) return wrongType(operations, 'Patch');
  const odd: unknown = operations.find((operation) => !isMap(operation));
  return odd === undefined ? operations : wrongType(odd, 'Operation');
}

/**
 * Reads the AdmissionReview with which a webhook has answered.
 * Models: webhook/request VerifyAdmissionResponse, webhook/mutating callAttrMutatingHook
 */
export function parseAnswer(
  text: string,
  { hook, phase }: Pick<WebhookCall, 'hook' | 'phase'>,
  uid: string,
): WebhookAnswer {
  const version = reviewVersion(hook);
  const review = decodeReview(text, version);
  if (typeof review === 'string') return failedCall(review);
  if (!review.response) return invalid('webhook response was absent');
  const fault = version === 'v1' && faultInV1(review, phase, uid);
  if (fault) return invalid(fault);
  const { allowed = false, status, patch, patchType, warnings = [] } = review.response;
  const { code = 0, reason = '', message = '' } = status ?? {};
  const verdict = {
    allowed,
    code: code >= 400 && code < 600 ? code : 400,
    reason,
    message,
    warnings,
  };
  if (!allowed || !patch || phase === 'validating') return verdict;
  const operations = decodePatch(patch);
  if (typeof operations === 'string')
    return { error: `received undecodable patch in webhook response: ${operations}` };
  if (operations.length === 0) return verdict;
  if (version === 'v1' && patchType !== 'JSONPatch')
    return { error: `unsupported patch type ${JSON.stringify(patchType)}` };
  return { ...verdict, patch: operations };
}
