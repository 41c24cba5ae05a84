import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { duplicate, invalid, notSupported, required } from '../../meta/FieldError.ts';
import { base64Decode } from '../../../go/base64.ts';
import { dns1123Label, dns1123Subdomain } from '../../meta/names.ts';
import { pathSegment } from '../../meta/validateObjectMeta.ts';
import type { CertificateSigningRequest } from './fields.ts';
import { CERTIFICATE_SIGNING_REQUEST_FIELDS } from './fields.ts';
import { CERTIFICATE_SIGNING_REQUEST_TABLE } from './table.ts';
import { statusUpdate, validateConditions } from './conditions.ts';

const USAGES =
  'any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,digital signature,email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,key agreement,key encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping'.split(
    ',',
  );

/** Models: core/validation ValidateSignerName */
function checkSigner(name: string, out: FieldError[]): void {
  const wrong = (value: string, why: string): void =>
    void out.push(invalid('spec.signerName', value, why));
  const checkLabels = (text: string, rule: (label: string) => readonly string[]): void => {
    const label = text.split('.').find((one) => rule(one).length > 0);
    if (label === undefined) return;
    for (const why of rule(label)) wrong(text, `validating label ${JSON.stringify(label)}: ${why}`);
  };
  const [domain = '', path, ...more] = name.split('/');
  if (name === '') out.push(required('spec.signerName'));
  else if (name === 'kubernetes.io/legacy-unknown') {
    wrong(name, 'the legacy signerName is not allowed via this API version');
  } else if (path === undefined || more.length > 0) {
    wrong(name, "must be a fully qualified domain and path of the form 'example.com/signer-name'");
  } else {
    checkLabels(domain, dns1123Label);
    if (!domain.includes('.'))
      wrong(domain, 'should be a domain with at least two segments separated by dots');
    checkLabels(path, dns1123Subdomain);
  }
}

function validate(o: CertificateSigningRequest): readonly FieldError[] {
  const out: FieldError[] = [];
  const { request, usages, signerName = '', expirationSeconds = Infinity } = o.spec ?? {};
  if (!base64Decode(request ?? '').includes('-----BEGIN CERTIFICATE REQUEST-----')) {
    out.push(
      invalid('spec.request', request ?? null, 'PEM block type must be CERTIFICATE REQUEST'),
    );
  }
  if (!usages?.length) out.push(required('spec.usages'));
  const given = usages ?? [];
  given.forEach((usage, i) => {
    if (!USAGES.includes(usage)) out.push(notSupported(`spec.usages[${i}]`, usage, USAGES));
  });
  given.forEach((usage, i) => {
    if (given.indexOf(usage) < i) out.push(duplicate(`spec.usages[${i}]`, usage));
  });
  checkSigner(signerName, out);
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
  // The spec cannot change.
  validateUpdate: () => [],
  validateStatusUpdate: validateConditions,
  table: CERTIFICATE_SIGNING_REQUEST_TABLE,
});
