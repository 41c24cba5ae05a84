import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { required } from '../../meta/FieldError.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { raisedGeneration, withGeneration } from '../../meta/specStrategy.ts';
import { storedOnly } from '../../meta/storedOnly.ts';
import type { ResourceSlice } from '../fields.ts';
import { RESOURCE_SLICE_FIELDS } from '../fields.ts';
import { RESOURCE_SLICE_TABLE } from './table.ts';

function validate(o: ResourceSlice): readonly FieldError[] {
  const out: FieldError[] = [];
  if (!o.spec?.driver) out.push(required('spec.driver'));
  if (!o.spec?.pool?.name) out.push(required('spec.pool.name'));
  return out;
}

/** Models: the registry strategy of resource/v1 ResourceSlice */
export const RESOURCE_SLICE: Kind = kind<ResourceSlice>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceSlice',
  resource: 'resourceslices',
  namespaced: false,
  fields: RESOURCE_SLICE_FIELDS,
  validateName: dns1123Subdomain,
  updateSparesMeta: true,
  noInformer: true,
  deleteAnswersObject: true,
  warnings: storedOnly('dynamic resource allocation'),
  validate,
  selectable: {
    'spec.nodeName': (o) => o.spec?.nodeName ?? '',
    'spec.driver': (o) => o.spec?.driver ?? '',
  },
  prepareForCreate: (o) => withGeneration(o, 1),
  prepareForUpdate: raisedGeneration,
  table: RESOURCE_SLICE_TABLE,
});
