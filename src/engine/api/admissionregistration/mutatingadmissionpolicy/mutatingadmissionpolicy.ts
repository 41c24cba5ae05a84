import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { defaultMatch } from '../matchResources.ts';
import { expressionError, policyScope } from '../validatingadmissionpolicy/policyExpressions.ts';
import { checkPolicyBase } from '../validatingadmissionpolicy/validate.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { required } from '../../meta/FieldError.ts';
import { checkOneOf } from '../../meta/checks.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField, setPointers } from '../../meta/setDefaults.ts';
import { raisedGeneration, withGeneration } from '../../meta/specStrategy.ts';
import type { MutatingAdmissionPolicy } from './fields.ts';
import { MUTATING_ADMISSION_POLICY_FIELDS } from './fields.ts';
import { MUTATING_ADMISSION_POLICY_TABLE } from './table.ts';

function validate(o: MutatingAdmissionPolicy): readonly FieldError[] {
  const out: FieldError[] = [];
  const spec = o.spec ?? {};
  checkPolicyBase(spec, out);
  if (!spec.mutations?.length)
    out.push(required('spec.mutations', 'mutations must contain at least one item'));
  spec.mutations?.forEach((m, i) => {
    const path = `spec.mutations[${i}]`;
    checkOneOf(m.patchType ?? '', ['ApplyConfiguration', 'JSONPatch'], `${path}.patchType`, out);
    const field = m.patchType === 'JSONPatch' ? 'jsonPatch' : 'applyConfiguration';
    const source = m[field]?.expression;
    const at = `${path}.${field}.expression`;
    const error = source
      ? expressionError(at, source, policyScope(spec).validations)
      : required(at);
    if (error) out.push(error);
  });
  if (!spec.reinvocationPolicy) out.push(required('spec.reinvocationPolicy'));
  else checkOneOf(spec.reinvocationPolicy, ['IfNeeded', 'Never'], 'spec.reinvocationPolicy', out);
  return out;
}

/** Models: the registry strategy of admissionregistration/v1 MutatingAdmissionPolicy */
export const MUTATING_ADMISSION_POLICY: Kind = kind<MutatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'MutatingAdmissionPolicy',
  resource: 'mutatingadmissionpolicies',
  namespaced: false,
  fields: MUTATING_ADMISSION_POLICY_FIELDS,
  validateName: dns1123Subdomain,
  noInformer: true,
  categories: ['api-extensions'],
  unconditionalUpdate: false,
  validate,
  defaults: (o) =>
    mapField(o, 'spec', (s) =>
      mapField(setPointers(s, { failurePolicy: 'Fail' }), 'matchConstraints', defaultMatch),
    ),
  prepareForCreate: (o) => withGeneration(o, 1),
  prepareForUpdate: raisedGeneration,
  table: MUTATING_ADMISSION_POLICY_TABLE,
});
