import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { checkMatch, defaultMatch } from '../matchResources.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { required } from '../../meta/FieldError.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField } from '../../meta/setDefaults.ts';
import { raisedGeneration, withGeneration } from '../../meta/specStrategy.ts';
import type { MutatingAdmissionPolicyBinding } from './fields.ts';
import { MUTATING_ADMISSION_POLICY_BINDING_FIELDS } from './fields.ts';
import { MUTATING_ADMISSION_POLICY_BINDING_TABLE } from './table.ts';

function validate(o: MutatingAdmissionPolicyBinding): readonly FieldError[] {
  const out: FieldError[] = [];
  if (!o.spec?.policyName) out.push(required('spec.policyName'));
  if (o.spec?.matchResources) checkMatch(o.spec.matchResources, 'spec.matchResources', out);
  return out;
}

/** Models: the registry strategy of admissionregistration/v1 MutatingAdmissionPolicyBinding */
export const MUTATING_ADMISSION_POLICY_BINDING: Kind = kind<MutatingAdmissionPolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicyBinding',
  resource: 'mutatingadmissionpolicybindings',
  namespaced: false,
  fields: MUTATING_ADMISSION_POLICY_BINDING_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  categories: ['api-extensions'],
  unconditionalUpdate: false,
  validate,
  defaults: (o) => mapField(o, 'spec', (s) => mapField(s, 'matchResources', defaultMatch)),
  prepareForCreate: (o) => withGeneration(o, 1),
  prepareForUpdate: raisedGeneration,
  table: MUTATING_ADMISSION_POLICY_BINDING_TABLE,
});
