import { namedTable } from '../../meta/TablePrinter.ts';
import type { ResourceSlice } from '../fields.ts';

/** Models: pkg/printers/internalversion printResourceSlice */
export const RESOURCE_SLICE_TABLE = namedTable<ResourceSlice>({
  Node: (o) => o.spec?.nodeName ?? '',
  Driver: (o) => o.spec?.driver ?? '',
  Pool: (o) => o.spec?.pool?.name ?? '',
});
