import { namedTable } from '../../meta/TablePrinter.ts';
import type { PriorityLevelConfiguration } from './fields.ts';

/** Models: pkg/printers/internalversion printPriorityLevelConfiguration */
export const PRIORITY_LEVEL_CONFIGURATION_TABLE = namedTable<PriorityLevelConfiguration>({
  Type: (o) => o.spec?.type ?? '',
  NominalConcurrencyShares: (o) => o.spec?.limited?.nominalConcurrencyShares ?? '<none>',
  Queues: (o) => o.spec?.limited?.limitResponse?.queuing?.queues ?? '<none>',
  HandSize: (o) => o.spec?.limited?.limitResponse?.queuing?.handSize ?? '<none>',
  QueueLengthLimit: (o) => o.spec?.limited?.limitResponse?.queuing?.queueLengthLimit ?? '<none>',
});
