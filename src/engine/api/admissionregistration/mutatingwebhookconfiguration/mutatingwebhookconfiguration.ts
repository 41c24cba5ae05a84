import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapList, setPointers } from '../../meta/setDefaults.ts';
import type { MutatingWebhookConfiguration } from '../webhookFields.ts';
import { MUTATING_WEBHOOK_CONFIGURATION_FIELDS } from '../webhookFields.ts';
import { MUTATING_WEBHOOK_CONFIGURATION_TABLE } from './table.ts';
import { WEBHOOK_STRATEGY } from '../webhooks.ts';

/** Models: the registry strategy of admissionregistration/v1 MutatingWebhookConfiguration */
export const MUTATING_WEBHOOK_CONFIGURATION: Kind = kind<MutatingWebhookConfiguration>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingWebhookConfiguration',
  resource: 'mutatingwebhookconfigurations',
  namespaced: false,
  fields: MUTATING_WEBHOOK_CONFIGURATION_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  ...WEBHOOK_STRATEGY,
  defaults: (o) =>
    mapList(WEBHOOK_STRATEGY.defaults(o), 'webhooks', (h) =>
      setPointers(h, { reinvocationPolicy: 'Never' }),
    ),
  table: MUTATING_WEBHOOK_CONFIGURATION_TABLE,
});
