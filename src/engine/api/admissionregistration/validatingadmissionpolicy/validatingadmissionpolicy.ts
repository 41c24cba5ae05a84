import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField, setPointers, withField } from '../../meta/setDefaults.ts';
import { specStrategy } from '../../meta/specStrategy.ts';
import { defaultMatch } from '../matchResources.ts';
import type { Policy } from './fields.ts';
import { POLICY_FIELDS } from './fields.ts';
import { validatePolicy } from './validate.ts';

/** Models: pkg/registry/admissionregistration/validatingadmissionpolicy/strategy.go */
export const VALIDATING_ADMISSION_POLICY: Kind = kind<Policy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicy',
  resource: 'validatingadmissionpolicies',
  categories: ['api-extensions'],
  namespaced: false,
  fields: POLICY_FIELDS,
  validateName: dns1123Subdomain,
  defaults: (o) =>
    withField(
      o,
      'spec',
      mapField(
        setPointers(o.spec ?? {}, { failurePolicy: 'Fail' }),
        'matchConstraints',
        defaultMatch,
      ),
    ),
  validate: validatePolicy,
  unconditionalUpdate: false,
  ...specStrategy<Policy>(POLICY_FIELDS),
});
