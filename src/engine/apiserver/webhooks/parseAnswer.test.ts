import { describe, expect, it } from 'vitest';
import { parseAnswer } from './parseAnswer.ts';
import type { Phase } from './WebhookCall.ts';

const OPERATIONS = [{ op: 'add', path: '/a', value: 1 }];
const PATCH = { patch: btoa(JSON.stringify(OPERATIONS)), patchType: 'JSONPatch' };
const UNTYPED = { apiVersion: undefined, kind: undefined };
const ALLOWED = { allowed: true, code: 400, reason: '', message: '', warnings: [] };
const INVALID = 'received invalid webhook response: ';
const FAILED = 'failed to call webhook: ';
const UNDECODABLE = 'received undecodable patch in webhook response: ';

function answer(version: string, phase: Phase, response: object, review: object = {}) {
  const text = JSON.stringify({
    apiVersion: `admission.k8s.io/${version}`,
    kind: 'AdmissionReview',
    response: { uid: 'a', allowed: true, ...response },
    ...review,
  });
  return parseAnswer(text, { hook: { admissionReviewVersions: ['v9', version] }, phase }, 'a');
}

describe('[AS69] a response of v1', () => {
  it.each<[string, Phase, object, object?]>([
    [`${INVALID}webhook response was absent`, 'mutating', {}, { response: null }],
    [`${INVALID}expected response.uid="a", got ""`, 'mutating', { uid: undefined }],
    [
      `${INVALID}expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got /, Kind=`,
      'validating',
      {},
      UNTYPED,
    ],
    [`${INVALID}validating webhook may not return response.patch`, 'validating', PATCH],
    [
      `${INVALID}validating webhook may not return response.patchType`,
      'validating',
      { patchType: 'JSONPatch' },
    ],
    [
      `${INVALID}webhook returned response.patch but not response.patchType`,
      'mutating',
      { patch: PATCH.patch },
    ],
    [
      `${INVALID}webhook returned response.patchType but not response.patch`,
      'mutating',
      { ...PATCH, patch: '' },
    ],
    [
      `${INVALID}webhook returned invalid response.patchType of ""`,
      'mutating',
      { ...PATCH, patchType: '' },
    ],
    ['unsupported patch type "Merge"', 'mutating', { ...PATCH, patchType: 'Merge' }],
    [
      `${UNDECODABLE}json: cannot unmarshal object into Go value of type jsonpatch.Patch`,
      'mutating',
      { ...PATCH, patch: btoa('{}') },
    ],
    [`${FAILED}illegal base64 data at input byte 0`, 'mutating', { ...PATCH, patch: '[]' }],
    [
      `${FAILED}json: cannot unmarshal string into Go struct field AdmissionResponse.response.allowed of type bool`,
      'validating',
      { allowed: 'true' },
    ],
    [
      `${FAILED}converting (v1beta1.AdmissionReview) to (v1.AdmissionReview): unknown conversion`,
      'validating',
      {},
      { apiVersion: 'admission.k8s.io/v1beta1' },
    ],
  ])('fails with: %s', (error, phase, response, review) => {
    expect(answer('v1', phase, response, review)).toEqual({ error });
  });

  it('must be JSON', () => {
    expect(parseAnswer('ok', { hook: {}, phase: 'mutating' }, 'a')).toEqual({
      error: expect.stringContaining(`${FAILED}couldn't get version/kind; json parse error`),
    });
  });

  it('may have a patch, an empty one, or unknown fields', () => {
    expect(answer('v1', 'mutating', PATCH)).toEqual({ ...ALLOWED, patch: OPERATIONS });
    expect(answer('v1', 'mutating', { ...PATCH, patch: btoa('[]') })).toEqual(ALLOWED);
    expect(answer('v1', 'validating', { auditAnnotations: {} }, { request: {} })).toEqual(ALLOWED);
  });
});

describe('[AS69] a response of v1beta1', () => {
  it('needs no uid, kind or type of patch', () => {
    const response = { uid: undefined, patch: PATCH.patch };
    expect(answer('v1beta1', 'mutating', response, UNTYPED)).toEqual({
      ...ALLOWED,
      patch: OPERATIONS,
    });
  });

  it('loses its patch if the webhook is validating', () => {
    expect(answer('v1beta1', 'validating', PATCH)).toEqual(ALLOWED);
  });
});
