import { namedTable } from '../../meta/TablePrinter.ts';
import type { ResourceClaim } from '../fields.ts';

/** Models: pkg/printers/internalversion printResourceClaim */
export const RESOURCE_CLAIM_TABLE = namedTable<ResourceClaim>({
  State: ({ status }) =>
    status?.allocation ? `allocated${status.reservedFor ? ',reserved' : ''}` : 'pending',
});
