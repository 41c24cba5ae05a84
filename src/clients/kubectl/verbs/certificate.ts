import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Command } from '../cli/Command.ts';
import { FILE_FLAGS, PRINT_FLAGS } from '../../../engine/kubectl/cli/flagTables.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { apiPath } from '../../../engine/api/apiPath.ts';
import { listAt, mapAt } from '../print/read.ts';
import { namesFiles } from '../../../engine/kubectl/manifest/manifestFiles.ts';
import { targetsOf } from '../resources/targets.ts';
import { forEachObject } from './changing.ts';
import { printResult } from '../../../engine/kubectl/print/printResult.ts';
import type { CertificateSigningRequest } from '../../../engine/api/certificates/certificatesigningrequest/fields.ts';
import { NOT_SIGNED } from '../../../engine/api/certificates/placeholders.ts';
import { clientRequest, issueCertificate } from '../pki/issueCertificate.ts';

function decision(type: string, reason: string): Command {
  return {
    flags: { ...FILE_FLAGS, ...PRINT_FLAGS, force: { type: 'bool' } },
    async run(c) {
      if (c.args.length === 0 && !namesFiles(c))
        throw new KubectlError('one or more CSRs must be specified as <name> or -f <filename>');
      const message = `This CSR was ${type.toLowerCase()} by kubectl ${c.verb}.`;
      const names = c.args.map((name) => (name.includes('/') ? name : `csr/${name}`));
      await forEachObject(c, targetsOf(c, names, {}), async ({ kind, object }) => {
        const old = listAt(object, 'status.conditions');
        const conditions = old.some((x) => x['type'] === type)
          ? old
          : [...old, { type, status: 'True', reason, message }];
        const request = {
          method: 'PUT',
          path: apiPath(kind, '', object.metadata?.name, 'approval'),
          headers: { 'content-type': 'application/json' },
          body: { ...object, status: { ...mapAt(object, 'status'), conditions } },
        } as const;
        const isIssued = clientRequest(object as CertificateSigningRequest) !== undefined;
        const answer = await c.client.ask(request, isIssued ? NOT_SIGNED : undefined);
        printResult(c, answer as KubeObject, type.toLowerCase());
        if (type === 'Approved' && conditions !== old)
          await issueCertificate(c.env, answer as CertificateSigningRequest);
      });
    },
  };
}

/** `kubectl certificate`. Models: kubectl pkg/cmd/certificates */
export const CERTIFICATE_VERBS = {
  approve: decision('Approved', 'KubectlApprove'),
  deny: decision('Denied', 'KubectlDeny'),
};
