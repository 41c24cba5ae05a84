import type { UserInfo } from '../Request.ts';
import { base64Encode } from '../../go/base64.ts';
import { AUTHORITY, toPem, YEAR_US } from '../certificates/placeholders.ts';

/** The user of the page, the library and the terminal. */
export const ADMINISTRATOR: UserInfo = {
  username: 'kubernetes-admin',
  groups: ['system:masters', 'system:authenticated'],
};

/** Where kubectl looks for root's kubeconfig. */
export const ROOT_KUBECONFIG = '/root/.kube/config';

const SUBJECT = `/O=system:masters/CN=${ADMINISTRATOR.username}`;

const CERTIFICATE = {
  ...AUTHORITY,
  key: SUBJECT,
  subject: SUBJECT,
  until: AUTHORITY.from! + 100 * YEAR_US,
};

/** That user's entry in a kubeconfig. Its certificate outlasts every run. */
export const ADMIN_CREDENTIALS = {
  'client-certificate-data': base64Encode(toPem('CERTIFICATE', CERTIFICATE)),
  'client-key-data': base64Encode(toPem('PRIVATE KEY', { key: SUBJECT })),
};
