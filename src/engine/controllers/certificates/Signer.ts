import { base64Encode } from '../../go/base64.ts';
import { hasCondition } from '../../api/certificates/certificatesigningrequest/conditions.ts';
import type { CertificateSigningRequest as Csr } from '../../api/certificates/certificatesigningrequest/fields.ts';
import { kubeletRequest, REQUESTS_PATH } from '../../api/certificates/kubeletRequests.ts';
import { CLUSTER_CA, DAY_US, toPem } from '../../api/certificates/placeholders.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Actor } from '../../sim/Actor.ts';
import { SECOND } from '../../sim/time.ts';
import type { RequestSource } from './RequestController.ts';
import { RequestController } from './RequestController.ts';

/**
 * Issues the certificate of a kubelet's approved request, for at most a year.
 * Models: pkg/controller/certificates/signer
 */
export class Signer extends RequestController<Signer> {
  constructor(actor: Actor, api: ApiClient, source: RequestSource) {
    super(actor, api, source, 'signing');
  }

  protected handle(key: string, csr: Csr): void {
    if (!hasCondition(csr, 'Approved') || hasCondition(csr, 'Failed')) return;
    const from = this.actor.now;
    const until = from + Math.min((csr.spec?.expirationSeconds ?? Infinity) * SECOND, 365 * DAY_US);
    const pem = toPem('CERTIFICATE', { ...kubeletRequest(csr)!, issuer: CLUSTER_CA, from, until });
    const status = { ...csr.status, certificate: base64Encode(pem) };
    this.update(key, `${REQUESTS_PATH}/${key}/status`, { ...csr, status } as Csr);
  }
}
