import type { TypeOf } from '../../fields/Field.ts';
import { list, obj, str, struct } from '../../fields/Field.ts';
import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { duplicate, invalid, notSupported, required } from '../../meta/FieldError.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { kindStruct, LABEL_SELECTOR } from '../../meta/ObjectMeta.ts';
import { mapField } from '../../meta/setDefaults.ts';
import { raisedGeneration, withGeneration } from '../../meta/specStrategy.ts';
import { checkMatch, defaultMatch, MATCH_RESOURCES } from '../matchResources.ts';

/** Models: admissionregistration/v1 ParamRef */
export const PARAM_REF = struct('v1.ParamRef', {
  name: str(),
  namespace: str(),
  selector: obj(() => LABEL_SELECTOR, { pointer: true }),
  parameterNotFoundAction: str({ pointer: true, go: 'v1.ParameterNotFoundActionType' }),
});

const SPEC = struct('v1.ValidatingAdmissionPolicyBindingSpec', {
  policyName: str({ required: true }),
  paramRef: obj(() => PARAM_REF, { pointer: true }),
  matchResources: obj(() => MATCH_RESOURCES, { pointer: true }),
  validationActions: list(str({ go: 'v1.ValidationAction' }), { required: true, set: true }),
});

const FIELDS = kindStruct('v1.ValidatingAdmissionPolicyBinding', {
  spec: obj(() => SPEC, { always: true }),
});

export type PolicyBinding = TypeOf<typeof FIELDS>;

const ACTIONS = ['Audit', 'Deny', 'Warn'];
const BOTH =
  'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';

/** Models: ValidateValidatingAdmissionPolicyBinding */
function validate(o: PolicyBinding): readonly FieldError[] {
  const out: FieldError[] = [];
  const { policyName = '', matchResources: match, validationActions: actions = [] } = o.spec ?? {};
  if (policyName === '') out.push(required('spec.policyName'));
  else if (dns1123Subdomain(policyName).length > 0) {
    out.push(invalid('spec.policyName', policyName, dns1123Subdomain(policyName)[0]!));
  }
  if (match) checkMatch(match, 'spec.matchResources', out);
  const at = 'spec.validationActions';
  actions.forEach((a, i) => {
    if (!ACTIONS.includes(a)) out.push(notSupported(`${at}[${i}]`, a, ACTIONS));
    if (actions.indexOf(a) < i) out.push(duplicate(`${at}[${i}]`, a));
  });
  if (actions.includes('Deny') && actions.includes('Warn')) out.push(invalid(at, actions, BOTH));
  if (actions.length === 0) out.push(required(at, 'at least one validation action is required'));
  return out;
}

/** Models: pkg/registry/admissionregistration/validatingadmissionpolicybinding/strategy.go */
export const VALIDATING_ADMISSION_POLICY_BINDING: Kind = kind<PolicyBinding>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicyBinding',
  resource: 'validatingadmissionpolicybindings',
  categories: ['api-extensions'],
  namespaced: false,
  fields: FIELDS,
  validateName: dns1123Subdomain,
  defaults: (o) => mapField(o, 'spec', (s) => mapField(s, 'matchResources', defaultMatch)),
  validate,
  unconditionalUpdate: false,
  prepareForCreate: (o) => withGeneration(o, 1),
  prepareForUpdate: raisedGeneration,
});
