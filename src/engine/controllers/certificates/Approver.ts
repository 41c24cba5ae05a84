import { hasCondition } from '../../api/certificates/certificatesigningrequest/conditions.ts';
import type { CertificateSigningRequest as Csr } from '../../api/certificates/certificatesigningrequest/fields.ts';
import { kubeletRequest, REQUESTS_PATH } from '../../api/certificates/kubeletRequests.ts';
import { subjectValues } from '../../api/certificates/placeholders.ts';
import type { ApiClient } from '../../client/ApiClient.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { Step } from '../common/Controller.ts';
import type { RequestSource } from './RequestController.ts';
import { RequestController } from './RequestController.ts';

/** Whether a kubelet asks for the successor of its own certificate. */
function isRenewal(csr: Csr): boolean {
  return subjectValues(kubeletRequest(csr)!, 'CN')[0] === csr.spec?.username;
}

/**
 * Approves a kubelet's request for a client certificate when its sender has the right to one.
 * Models: pkg/controller/certificates/approver/sarapprove.go
 */
export class Approver extends RequestController<Approver> {
  override readonly handlers = {
    ...this.runner,
    watch: () => this.watch(),
    reviewed: (step: Step<Csr>) => this.#reviewed(step),
  };

  constructor(actor: Actor, api: ApiClient, source: RequestSource) {
    super(actor, api, source, 'approving');
  }

  protected handle(key: string, csr: Csr): void {
    if (hasCondition(csr, 'Approved') || hasCondition(csr, 'Denied')) return;
    const resourceAttributes = {
      verb: 'create',
      group: 'certificates.k8s.io',
      resource: 'certificatesigningrequests',
      subresource: isRenewal(csr) ? 'selfnodeclient' : 'nodeclient',
    };
    const spec = { user: csr.spec?.username, groups: csr.spec?.groups, resourceAttributes };
    const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
    this.create(key, path, { spec }, { then: 'reviewed', data: csr });
  }

  #reviewed({ key, response, data: csr }: Step<Csr>): void {
    const { allowed } = (response.body as { status: { allowed: boolean } }).status;
    const isNode = isRenewal(csr) && csr.spec?.groups?.includes('system:nodes');
    if (!allowed && !(isNode && this.lacksBindings)) return this.fail(key);
    const message = `Auto approving ${isRenewal(csr) ? 'self ' : ''}kubelet client certificate after SubjectAccessReview.`;
    const conditions = [{ type: 'Approved', status: 'True', reason: 'AutoApproved', message }];
    this.update(key, `${REQUESTS_PATH}/${key}/approval`, { ...csr, status: { conditions } } as Csr);
  }
}
