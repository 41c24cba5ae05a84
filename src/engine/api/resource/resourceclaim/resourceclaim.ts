import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField } from '../../meta/setDefaults.ts';
import { statusStrategy } from '../../meta/specStrategy.ts';
import { immutableSpec, storedOnly } from '../../meta/storedOnly.ts';
import type { ResourceClaim } from '../fields.ts';
import { RESOURCE_CLAIM_FIELDS } from '../fields.ts';
import { RESOURCE_CLAIM_TABLE } from './table.ts';
import { defaultClaimSpec, validateClaimSpec } from '../claimSpec.ts';

/** Models: the registry strategy of resource/v1 ResourceClaim */
export const RESOURCE_CLAIM: Kind = kind<ResourceClaim>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaim',
  resource: 'resourceclaims',
  namespaced: true,
  fields: RESOURCE_CLAIM_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  deleteAnswersObject: true,
  warnings: storedOnly('dynamic resource allocation'),
  defaults: (o) => mapField(o, 'spec', defaultClaimSpec),
  validate: (o) => validateClaimSpec(o.spec, 'spec'),
  validateUpdate: immutableSpec,
  ...statusStrategy<ResourceClaim>(RESOURCE_CLAIM_FIELDS),
  table: RESOURCE_CLAIM_TABLE,
});
