import { namedTable } from '../../meta/TablePrinter.ts';
import type { VolumeAttributesClass } from './fields.ts';

/** Models: pkg/printers/internalversion printVolumeAttributesClass */
export const VOLUME_ATTRIBUTES_CLASS_TABLE = namedTable<VolumeAttributesClass>({
  DriverName: (o) => o.driverName ?? '',
});
