import type { CertificateSigningRequest } from '../../../engine/api/certificates/certificatesigningrequest/fields.ts';
import { base64Decode, base64Encode } from '../../../engine/go/base64.ts';
import type { Env } from '../cli/Command.ts';
import { Client } from '../client/Client.ts';
import type { Placeholder } from '../../../engine/api/certificates/placeholders.ts';
import {
  CLUSTER_CA,
  DAY_US,
  fromPem,
  toPem,
} from '../../../engine/api/certificates/placeholders.ts';

const SIGNER = 'kubernetes.io/kube-apiserver-client';
const USAGES = new Set(['client auth', 'digital signature', 'key encipherment']);
const HEADERS = {
  'content-type': 'application/json',
  'impersonate-user': 'system:serviceaccount:kube-system:certificate-controller',
};

/** Returns the placeholder in a request for which kubectl issues the certificate itself. */
export function clientRequest({ spec }: CertificateSigningRequest): Placeholder | undefined {
  if (spec?.signerName !== SIGNER) return undefined;
  return fromPem('CERTIFICATE REQUEST', base64Decode(spec.request ?? ''));
}

/** Writes the status that kube-controller-manager's signer would give an approved placeholder. */
export async function issueCertificate(env: Env, csr: CertificateSigningRequest): Promise<void> {
  const { usages = [], expirationSeconds = Infinity } = csr.spec ?? {};
  const request = clientRequest(csr);
  if (!request) return;
  const from = env.transport.now();
  const until = from + Math.min(expirationSeconds * 1e6, 365 * DAY_US);
  const invalid = usages.find((usage) => !USAGES.has(usage));
  const message = invalid && `invalid usage for client certificate: ${invalid}`;
  const failed = { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message };
  const certificate = base64Encode(
    toPem('CERTIFICATE', { ...request, isCA: false, issuer: CLUSTER_CA, from, until }),
  );
  const status = message
    ? { conditions: [...(csr.status?.conditions ?? []), failed] }
    : { ...csr.status, certificate };
  await new Client(env.transport, env.err, env.signal, HEADERS).ask({
    method: 'PUT',
    path: `/apis/certificates.k8s.io/v1/certificatesigningrequests/${csr.metadata?.name}/status`,
    body: { ...csr, status },
  });
  if (!message)
    env.err(
      'hint: this certificate is a placeholder. It works with kubectl in this terminal, but not with a real cluster\n',
    );
}
