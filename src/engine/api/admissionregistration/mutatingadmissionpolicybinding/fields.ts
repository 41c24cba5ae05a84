import type { TypeOf } from '../../fields/Field.ts';
import { obj, str, struct } from '../../fields/Field.ts';
import { MATCH_RESOURCES } from '../matchResources.ts';
import { PARAM_REF } from '../validatingadmissionpolicybinding/validatingadmissionpolicybinding.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

const MUTATING_ADMISSION_POLICY_BINDING_SPEC = struct('v1.MutatingAdmissionPolicyBindingSpec', {
  policyName: str(),
  paramRef: obj(() => PARAM_REF, { pointer: true }),
  matchResources: obj(() => MATCH_RESOURCES, { pointer: true }),
});

/** Models: admissionregistration/v1 MutatingAdmissionPolicyBinding */
export const MUTATING_ADMISSION_POLICY_BINDING_FIELDS = kindStruct(
  'v1.MutatingAdmissionPolicyBinding',
  {
    spec: obj(() => MUTATING_ADMISSION_POLICY_BINDING_SPEC, { always: true }),
  },
);

/** A decoded MutatingAdmissionPolicyBinding. */
export type MutatingAdmissionPolicyBinding = TypeOf<
  typeof MUTATING_ADMISSION_POLICY_BINDING_FIELDS
>;
