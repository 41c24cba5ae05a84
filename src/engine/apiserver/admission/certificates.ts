import { hasCondition } from '../../api/certificates/certificatesigningrequest/conditions.ts';
import type { CertificateSigningRequest } from '../../api/certificates/certificatesigningrequest/fields.ts';
import { kubeletRequest } from '../../api/certificates/kubeletRequests.ts';
import { NOT_SIGNED, subjectValues } from '../../api/certificates/placeholders.ts';
import { readRequest } from '../../api/certificates/readRequest.ts';
import { isTrusted } from '../authorize.ts';
import { decide } from '../rbac/RbacAuthorizer.ts';
import { forbiddenBy } from '../status.ts';
import type { AdmissionPlugin } from './Admission.ts';
import type { Attributes } from './Attributes.ts';
import { isDisabled, Refusal } from './Admission.ts';

const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client';

/** Models: plugin/pkg/admission/certificates/subjectrestriction */
function restrictSubject(a: Attributes): Refusal | undefined {
  const { signerName, request = '' } =
    (a.object as CertificateSigningRequest | undefined)?.spec ?? {};
  if (
    signerName !== CLIENT_SIGNER ||
    !subjectValues(readRequest(request), 'O').includes('system:masters')
  )
    return undefined;
  const why = `use of ${CLIENT_SIGNER} signer with system:masters group is not allowed`;
  return new Refusal(forbiddenBy(a.kind, a.name, why));
}

/**
 * Writes the requester into a new CertificateSigningRequest, refuses one for `system:masters`, and
 * checks the right to approve or sign for its signer. Models: plugin/pkg/admission/certificates
 */
export const certificates: AdmissionPlugin = {
  name: 'Certificates',
  kinds: ['CertificateSigningRequest'],
  admit(a) {
    if (a.operation !== 'CREATE') return a.object;
    const { uid: _, extra: __, ...spec } = (a.object as CertificateSigningRequest).spec ?? {};
    return { ...a.object, spec: { ...spec, ...a.user } };
  },
  validate(a, env) {
    if (a.operation === 'CREATE')
      return isDisabled('CertificateSubjectRestriction', env) ? undefined : restrictSubject(a);
    if (a.subresource === '' || isTrusted(a.user)) return undefined;
    const verb = a.subresource === 'approval' ? 'approve' : 'sign';
    if (isDisabled(verb === 'sign' ? 'CertificateSigning' : 'CertificateApproval', env))
      return undefined;
    const signer = (a.old as CertificateSigningRequest).spec?.signerName ?? '';
    const access = {
      verb,
      group: a.kind.group,
      resource: 'signers',
      subresource: '',
      namespace: '',
      path: '',
    };
    const names = [signer, signer.replace(/\/.*/, '/*')];
    if (names.some((name) => decide(a.user, { ...access, name }, env).allowed)) return undefined;
    const why = `user not permitted to ${verb} requests with signerName "${signer}"`;
    return new Refusal(forbiddenBy(a.kind, a.name, why));
  },
  warnings: (a, env) =>
    a.subresource === 'approval' &&
    !env.host &&
    hasCondition(a.object!, 'Approved') &&
    !kubeletRequest(a.object!)
      ? [NOT_SIGNED]
      : [],
};
