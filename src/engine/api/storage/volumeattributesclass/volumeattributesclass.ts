import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { forbidden, required } from '../../meta/FieldError.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { semanticEqual } from '../../meta/semanticEqual.ts';
import { storedOnly } from '../../meta/storedOnly.ts';
import type { VolumeAttributesClass } from './fields.ts';
import { VOLUME_ATTRIBUTES_CLASS_FIELDS } from './fields.ts';
import { VOLUME_ATTRIBUTES_CLASS_TABLE } from './table.ts';

function validate(o: VolumeAttributesClass): readonly FieldError[] {
  const out: FieldError[] = [];
  if (!o.driverName) out.push(required('driverName'));
  if (!o.parameters) out.push(required('parameters', 'must contain at least one key/value pair'));
  return out;
}

/** Models: the registry strategy of storage/v1 VolumeAttributesClass */
export const VOLUME_ATTRIBUTES_CLASS: Kind = kind<VolumeAttributesClass>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'VolumeAttributesClass',
  resource: 'volumeattributesclasses',
  namespaced: false,
  fields: VOLUME_ATTRIBUTES_CLASS_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  shortNames: ['vac'],
  deleteAnswersObject: true,
  warnings: storedOnly('volume attributes'),
  validate,
  validateUpdate: (o, old) =>
    (['driverName', 'parameters'] as const)
      .filter((field) => !semanticEqual(o[field], old[field]))
      .map((field) => forbidden(field, `updates to ${field} are forbidden.`)),
  table: VOLUME_ATTRIBUTES_CLASS_TABLE,
});
