import { namedTable } from '../../meta/TablePrinter.ts';
import type { DeviceClass } from '../fields.ts';

/** Models: pkg/printers/internalversion printDeviceClass */
export const DEVICE_CLASS_TABLE = namedTable<DeviceClass>({});
