import type { TypeOf } from '../../fields/Field.ts';
import { list, obj, oneOf, str, struct } from '../../fields/Field.ts';
import { MATCH_RESOURCES } from '../matchResources.ts';
import { MATCH_CONDITION, PARAM_KIND, VARIABLE } from '../validatingadmissionpolicy/fields.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

const APPLY_CONFIGURATION = struct('v1.ApplyConfiguration', {
  expression: str(),
});

const JSON_PATCH = struct('v1.JSONPatch', {
  expression: str(),
});

const MUTATION = struct('v1.Mutation', {
  patchType: str({ required: true }),
  applyConfiguration: obj(() => APPLY_CONFIGURATION, { pointer: true }),
  jsonPatch: obj(() => JSON_PATCH, { pointer: true }),
});

/** A decoded Mutation. */
export type Mutation = TypeOf<typeof MUTATION>;

const MUTATING_ADMISSION_POLICY_SPEC = struct('v1.MutatingAdmissionPolicySpec', {
  paramKind: obj(() => PARAM_KIND, { pointer: true }),
  matchConstraints: obj(() => MATCH_RESOURCES, { pointer: true }),
  variables: list(obj(() => VARIABLE)),
  mutations: list(obj(() => MUTATION)),
  failurePolicy: oneOf(['Fail', 'Ignore'], { pointer: true }),
  matchConditions: list(
    obj(() => MATCH_CONDITION),
    { mergeKey: 'name' },
  ),
  reinvocationPolicy: str(),
});

/** Models: admissionregistration/v1 MutatingAdmissionPolicy */
export const MUTATING_ADMISSION_POLICY_FIELDS = kindStruct('v1.MutatingAdmissionPolicy', {
  spec: obj(() => MUTATING_ADMISSION_POLICY_SPEC, { always: true }),
});

/** A decoded MutatingAdmissionPolicy. */
export type MutatingAdmissionPolicy = TypeOf<typeof MUTATING_ADMISSION_POLICY_FIELDS>;
