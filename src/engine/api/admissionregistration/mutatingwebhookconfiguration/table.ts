import { namedTable } from '../../meta/TablePrinter.ts';
import type { MutatingWebhookConfiguration } from '../webhookFields.ts';

/** Models: pkg/printers/internalversion printMutatingWebhookConfiguration */
export const MUTATING_WEBHOOK_CONFIGURATION_TABLE = namedTable<MutatingWebhookConfiguration>({
  Webhooks: (o) => o.webhooks?.length ?? 0,
});
