import type { TypeOf } from '../../fields/Field.ts';
import { bytes, int32, list, map, obj, str, struct, time } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

const CERTIFICATE_SIGNING_REQUEST_SPEC = struct('v1.CertificateSigningRequestSpec', {
  request: bytes({ required: true }),
  signerName: str({ required: true }),
  expirationSeconds: int32({ pointer: true }),
  usages: list(str()),
  username: str(),
  uid: str(),
  groups: list(str()),
  extra: map(list(str())),
});

const CERTIFICATE_SIGNING_REQUEST_CONDITION = struct('v1.CertificateSigningRequestCondition', {
  type: str({ required: true }),
  status: str({ required: true }),
  reason: str(),
  message: str(),
  lastUpdateTime: time(),
  lastTransitionTime: time(),
});

const CERTIFICATE_SIGNING_REQUEST_STATUS = struct('v1.CertificateSigningRequestStatus', {
  conditions: list(
    obj(() => CERTIFICATE_SIGNING_REQUEST_CONDITION),
    { keys: ['type'] },
  ),
  certificate: bytes(),
});

/** Models: certificates/v1 CertificateSigningRequest */
export const CERTIFICATE_SIGNING_REQUEST_FIELDS = kindStruct('v1.CertificateSigningRequest', {
  spec: obj(() => CERTIFICATE_SIGNING_REQUEST_SPEC, { required: true }),
  status: obj(() => CERTIFICATE_SIGNING_REQUEST_STATUS, { always: true }),
});

/** A decoded CertificateSigningRequest. */
export type CertificateSigningRequest = TypeOf<typeof CERTIFICATE_SIGNING_REQUEST_FIELDS>;
