import { namedTable } from '../../meta/TablePrinter.ts';
import type { ServiceCIDR } from './fields.ts';

/** Models: pkg/printers/internalversion printServiceCIDR */
export const SERVICE_CIDR_TABLE = namedTable<ServiceCIDR>({
  CIDRs: (o) => o.spec?.cidrs?.join() ?? '',
});
