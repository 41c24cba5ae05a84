import { namedTable } from '../../meta/TablePrinter.ts';
import type { ValidatingWebhookConfiguration } from '../webhookFields.ts';

/** Models: pkg/printers/internalversion printValidatingWebhookConfiguration */
export const VALIDATING_WEBHOOK_CONFIGURATION_TABLE = namedTable<ValidatingWebhookConfiguration>({
  Webhooks: (o) => o.webhooks?.length ?? 0,
});
