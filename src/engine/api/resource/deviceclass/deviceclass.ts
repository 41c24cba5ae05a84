import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { raisedGeneration, withGeneration } from '../../meta/specStrategy.ts';
import { storedOnly } from '../../meta/storedOnly.ts';
import type { DeviceClass } from '../fields.ts';
import { DEVICE_CLASS_FIELDS } from '../fields.ts';
import { DEVICE_CLASS_TABLE } from './table.ts';

/** Models: the registry strategy of resource/v1 DeviceClass */
export const DEVICE_CLASS: Kind = kind<DeviceClass>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'DeviceClass',
  resource: 'deviceclasses',
  namespaced: false,
  fields: DEVICE_CLASS_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  deleteAnswersObject: true,
  warnings: storedOnly('dynamic resource allocation'),
  prepareForCreate: (o) => withGeneration(o, 1),
  prepareForUpdate: raisedGeneration,
  table: DEVICE_CLASS_TABLE,
});
