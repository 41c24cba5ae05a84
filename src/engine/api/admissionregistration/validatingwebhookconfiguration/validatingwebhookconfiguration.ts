import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import type { ValidatingWebhookConfiguration } from '../webhookFields.ts';
import { VALIDATING_WEBHOOK_CONFIGURATION_FIELDS } from '../webhookFields.ts';
import { VALIDATING_WEBHOOK_CONFIGURATION_TABLE } from './table.ts';
import { WEBHOOK_STRATEGY } from '../webhooks.ts';

/** Models: the registry strategy of admissionregistration/v1 ValidatingWebhookConfiguration */
export const VALIDATING_WEBHOOK_CONFIGURATION: Kind = kind<ValidatingWebhookConfiguration>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingWebhookConfiguration',
  resource: 'validatingwebhookconfigurations',
  namespaced: false,
  fields: VALIDATING_WEBHOOK_CONFIGURATION_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  ...WEBHOOK_STRATEGY,
  table: VALIDATING_WEBHOOK_CONFIGURATION_TABLE,
});
