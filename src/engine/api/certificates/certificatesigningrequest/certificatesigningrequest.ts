import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid, required } from '../../meta/FieldError.ts';
import { base64Decode } from '../../../../go/base64.ts';
import { pathSegment } from '../../meta/validateObjectMeta.ts';
import type { CertificateSigningRequest } from './fields.ts';
import { CERTIFICATE_SIGNING_REQUEST_FIELDS } from './fields.ts';
import { CERTIFICATE_SIGNING_REQUEST_TABLE } from './table.ts';
import { statusUpdate, validateConditions } from './conditions.ts';

function validate(o: CertificateSigningRequest): readonly FieldError[] {
  const out: FieldError[] = [];
  const { request, usages, signerName = '', expirationSeconds = Infinity } = o.spec ?? {};
  if (!base64Decode(request ?? '').includes('-----BEGIN CERTIFICATE REQUEST-----')) {
    out.push(
      invalid('spec.request', request ?? null, 'PEM block type must be CERTIFICATE REQUEST'),
    );
  }
  if (!usages?.length) out.push(required('spec.usages'));
  if (signerName === '') out.push(required('spec.signerName'));
  else if (signerName.split('/').length !== 2) {
    const detail =
      "must be a fully qualified domain and path of the form 'example.com/signer-name'";
    out.push(invalid('spec.signerName', signerName, detail));
  }
  if (expirationSeconds < 600) {
    const detail = 'may not specify a duration less than 600 seconds (10 minutes)';
    out.push(invalid('spec.expirationSeconds', expirationSeconds, detail));
  }
  return out;
}

/** Models: the registry strategy of certificates/v1 CertificateSigningRequest */
export const CERTIFICATE_SIGNING_REQUEST: Kind = kind<CertificateSigningRequest>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'CertificateSigningRequest',
  resource: 'certificatesigningrequests',
  namespaced: false,
  fields: CERTIFICATE_SIGNING_REQUEST_FIELDS,
  validateName: pathSegment,
  noInformer: true,
  shortNames: ['csr'],
  selectable: { 'spec.signerName': (o) => o.spec?.signerName ?? '' },
  prepareForCreate: (o) => ({ ...o, status: {} }),
  prepareForUpdate: (o, old) => ({ ...old, metadata: o.metadata ?? {} }),
  prepareForStatusUpdate: statusUpdate,
  validate,
  validateStatusUpdate: validateConditions,
  table: CERTIFICATE_SIGNING_REQUEST_TABLE,
});
