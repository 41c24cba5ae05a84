import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField } from '../../meta/setDefaults.ts';
import { immutableSpec, storedOnly } from '../../meta/storedOnly.ts';
import type { ResourceClaimTemplate } from '../fields.ts';
import { RESOURCE_CLAIM_TEMPLATE_FIELDS } from '../fields.ts';
import { RESOURCE_CLAIM_TEMPLATE_TABLE } from './table.ts';
import { defaultClaimSpec, validateClaimSpec } from '../claimSpec.ts';

/** Models: the registry strategy of resource/v1 ResourceClaimTemplate */
export const RESOURCE_CLAIM_TEMPLATE: Kind = kind<ResourceClaimTemplate>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaimTemplate',
  resource: 'resourceclaimtemplates',
  namespaced: true,
  fields: RESOURCE_CLAIM_TEMPLATE_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  deleteAnswersObject: true,
  warnings: storedOnly('dynamic resource allocation'),
  defaults: (o) => mapField(o, 'spec', (s) => mapField(s, 'spec', defaultClaimSpec)),
  validate: (o) => validateClaimSpec(o.spec?.spec, 'spec.spec'),
  validateUpdate: immutableSpec,
  table: RESOURCE_CLAIM_TEMPLATE_TABLE,
});
