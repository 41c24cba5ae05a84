import type {
  MutatingAdmissionPolicy,
  Mutation,
} from '../../api/admissionregistration/mutatingadmissionpolicy/fields.ts';
import type { MutatingAdmissionPolicyBinding } from '../../api/admissionregistration/mutatingadmissionpolicybinding/fields.ts';
import { policyScope } from '../../api/admissionregistration/validatingadmissionpolicy/policyExpressions.ts';
import { CelError } from '../../api/apiextensions/cel/CelError.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { rootOf } from '../apply/atom.ts';
import { checkApplied } from '../apply/check.ts';
import { merge } from '../apply/walk.ts';
import { failure, qualified } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin } from './Admission.ts';
import { Refusal } from './Admission.ts';
import type { Attributes } from './Attributes.ts';
import { decodeMutated, patchObject } from './mutation.ts';
import { isAbout, isMeant, policyVariables, tried } from './policyEvaluation.ts';

type Spec = NonNullable<MutatingAdmissionPolicy['spec']>;

function jsonOf(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (Array.isArray(value)) return value.map(jsonOf);
  if (!(value instanceof Map)) return value;
  return Object.fromEntries([...value].map(([k, v]) => [k, jsonOf(v)]));
}

/** Returns the object after one mutation, or the error. */
function mutate(m: Mutation, spec: Spec, a: Attributes, env: Environment): KubeObject | string {
  const isPatch = m.patchType === 'JSONPatch';
  const source = (isPatch ? m.jsonPatch : m.applyConfiguration)?.expression ?? '';
  const value = tried(source, policyScope(spec).validations, policyVariables(spec, a, env));
  if (value instanceof CelError) return value.message;
  const change = jsonOf(value);
  if (isPatch) return patchObject(a.kind, a.object!, change);
  const root = rootOf(a.kind.fields);
  return checkApplied(root, change) ?? decodeMutated(a.kind, merge(root, a.object, change));
}

function applyPolicy(spec: Spec, a: Attributes, env: Environment): KubeObject | string {
  const meant = isMeant(spec, policyVariables(spec, a, env));
  if (meant instanceof CelError) return meant.message;
  let object = a.object!;
  for (const mutation of meant ? (spec.mutations ?? []) : []) {
    const result = mutate(mutation, spec, { ...a, object }, env);
    if (typeof result === 'string') return result;
    object = result;
  }
  return object;
}

/** Models: apiserver pkg/admission/plugin/policy/mutating, without parameters and reinvocation */
export const mutatingAdmissionPolicy: AdmissionPlugin = {
  name: 'MutatingAdmissionPolicy',
  admit(a, env) {
    let { object } = a;
    if (!object || a.kind.group === 'admissionregistration.k8s.io') return object;
    const bindings: readonly MutatingAdmissionPolicyBinding[] = env.list(
      'mutatingadmissionpolicybindings',
      '',
    );
    for (const binding of bindings) {
      const { policyName = '', matchResources } = binding.spec ?? {};
      const { spec }: MutatingAdmissionPolicy =
        env.get('mutatingadmissionpolicies', '', policyName) ?? {};
      if (!spec || !isAbout(spec.matchConstraints, a, env) || !isAbout(matchResources, a, env))
        continue;
      const result = applyPolicy(spec, { ...a, object }, env);
      if (typeof result !== 'string') object = result;
      else if (spec.failurePolicy !== 'Ignore') {
        const message = `policy '${policyName}' with binding '${binding.metadata?.name}' denied request: ${result}`;
        const text = `${qualified(a.kind)} "${a.name}" is forbidden: ${message}`;
        const details = { name: a.name, kind: a.kind.resource, causes: [{ message }] };
        return new Refusal(failure(422, 'Invalid', text, details));
      }
    }
    return object;
  },
};
