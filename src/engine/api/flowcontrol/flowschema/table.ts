import { age, namedTable } from '../../meta/TablePrinter.ts';
import type { FlowSchema } from './fields.ts';

/** Models: pkg/printers/internalversion printFlowSchema */
export const FLOW_SCHEMA_TABLE = namedTable<FlowSchema>({
  PriorityLevel: (o) => o.spec?.priorityLevelConfiguration?.name ?? '',
  MatchingPrecedence: (o) => o.spec?.matchingPrecedence ?? 0,
  DistinguisherMethod: (o) => o.spec?.distinguisherMethod?.type ?? '<none>',
  Age: age,
  MissingPL: (o) => o.status?.conditions?.find((c) => c.type === 'Dangling')?.status ?? '?',
});
