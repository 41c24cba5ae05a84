import { hasCondition } from '../../../../engine/api/certificates/certificatesigningrequest/conditions.ts';
import type { CertificateSigningRequest } from '../../../../engine/api/certificates/certificatesigningrequest/fields.ts';
import {
  kubeletRequest,
  REQUESTS_PATH,
} from '../../../../engine/api/certificates/kubeletRequests.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import type { KeyPair } from './certificates.ts';
import { SIGNERS, signRequest } from './certificates.ts';

const USER = {
  username: 'system:serviceaccount:kube-system:certificate-controller',
  groups: ['system:authenticated'],
};
const RETRY_MS = 1000;

async function issue(
  live: LiveCluster,
  authority: KeyPair,
  csr: CertificateSigningRequest,
): Promise<void> {
  const due =
    hasCondition(csr, 'Approved') && !hasCondition(csr, 'Failed') && !csr.status?.certificate;
  // The placeholders of the simulated kubelets are signed within the cluster.
  if (!due || !SIGNERS.has(csr.spec?.signerName ?? '') || kubeletRequest(csr)) return;
  const status = await signRequest(authority, csr).then(
    (pem) => ({ ...csr.status, certificate: btoa(pem) }),
    ({ message }: Error) => {
      const failed = { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message };
      return { conditions: [...(csr.status?.conditions ?? []), failed] };
    },
  );
  const path = `${REQUESTS_PATH}/${encodeURIComponent(csr.metadata?.name ?? '')}/status`;
  await live.request({ method: 'PUT', path, user: USER, body: { ...csr, status } });
}

/** Signs approved CertificateSigningRequests while the cluster runs. Models: pkg/controller/certificates/signer */
export function startSigner(live: LiveCluster, authority: KeyPair): void {
  live.open(
    { method: 'GET', path: REQUESTS_PATH, query: { watch: 'true' }, user: USER },
    (step) => {
      if ('reply' in step)
        void issue(live, authority, step.reply.event.object as CertificateSigningRequest);
      else if (!('response' in step && step.response.watch)) {
        setTimeout(() => startSigner(live, authority), RETRY_MS).unref();
      }
    },
  );
}
