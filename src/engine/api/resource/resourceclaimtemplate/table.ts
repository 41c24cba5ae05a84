import { namedTable } from '../../meta/TablePrinter.ts';
import type { ResourceClaimTemplate } from '../fields.ts';

/** Models: pkg/printers/internalversion printResourceClaimTemplate */
export const RESOURCE_CLAIM_TEMPLATE_TABLE = namedTable<ResourceClaimTemplate>({});
