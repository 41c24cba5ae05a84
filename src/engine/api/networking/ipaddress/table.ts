import { namedTable } from '../../meta/TablePrinter.ts';
import type { IPAddress } from './fields.ts';

/** Models: pkg/printers/internalversion printIPAddress */
export const IP_ADDRESS_TABLE = namedTable<IPAddress>({
  ParentRef(o) {
    const { group, resource = '', namespace, name } = o.spec?.parentRef ?? {};
    return [group ? `${resource}.${group}` : resource, namespace, name].filter(Boolean).join('/');
  },
});
