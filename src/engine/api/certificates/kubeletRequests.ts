import { base64Decode } from '../../go/base64.ts';
import type { CertificateSigningRequest } from './certificatesigningrequest/fields.ts';
import type { Placeholder } from './placeholders.ts';
import { fromPem, subjectValues } from './placeholders.ts';

/** The collection of CertificateSigningRequests. */
export const REQUESTS_PATH = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

/** The signer of kubelets' client certificates. */
export const KUBELET_SIGNER = 'kubernetes.io/kube-apiserver-client-kubelet';

/**
 * Returns the placeholder in a valid request for a kubelet's client certificate.
 * Models: pkg/apis/certificates ValidateKubeletClientCSR
 */
export function kubeletRequest({ spec }: CertificateSigningRequest): Placeholder | undefined {
  if (spec?.signerName !== KUBELET_SIGNER) return undefined;
  const request = fromPem('CERTIFICATE REQUEST', base64Decode(spec.request ?? ''));
  const usages = spec.usages?.filter((usage) => usage !== 'key encipherment').sort();
  const isValid =
    request !== undefined &&
    subjectValues(request, 'O').join() === 'system:nodes' &&
    subjectValues(request, 'CN').join().startsWith('system:node:') &&
    usages?.join() === 'client auth,digital signature';
  return isValid ? request : undefined;
}
