import type {
  Policy,
  Validation,
} from '../../api/admissionregistration/validatingadmissionpolicy/fields.ts';
import { policyScope } from '../../api/admissionregistration/validatingadmissionpolicy/policyExpressions.ts';
import type { PolicyBinding } from '../../api/admissionregistration/validatingadmissionpolicybinding/validatingadmissionpolicybinding.ts';
import { CelError } from '../../api/apiextensions/cel/CelError.ts';
import type { Variables } from '../../api/apiextensions/cel/checkCel.ts';
import type { CelNames } from '../../api/apiextensions/cel/evaluateCel.ts';
import { messageIn } from '../../api/apiextensions/cel/validateRules.ts';
import type { Environment } from '../Task.ts';
import type { Attributes } from './Attributes.ts';
import { isAbout, isMeant, policyVariables, tried } from './policyEvaluation.ts';

const BINDINGS = 'validatingadmissionpolicybindings';
const POLICIES = 'validatingadmissionpolicies';

/** A policy's refusal of a request. */
export interface Denial {
  readonly policy: string;
  readonly binding: PolicyBinding;
  readonly text: string;
  readonly reason: string;
}

function messageOf(v: Validation, variables: Variables, names: CelNames): string {
  const value = v.messageExpression ? tried(v.messageExpression, variables, names) : undefined;
  const text = value === undefined || value instanceof CelError ? undefined : messageIn(value);
  return text ?? (v.message?.trim() || `failed expression: ${v.expression?.trim()}`);
}

/** Returns a policy's denials. An evaluation error is a denial unless failures are ignored. */
function refused(p: Policy, a: Attributes, env: Environment): readonly Omit<Denial, 'binding'>[] {
  const spec = p.spec!;
  const names = policyVariables(spec, a, env);
  const { validations, messages } = policyScope(spec);
  const policy = p.metadata?.name ?? '';
  const failure = ({ message: text }: CelError): readonly Omit<Denial, 'binding'>[] =>
    spec.failurePolicy === 'Ignore' ? [] : [{ policy, text, reason: 'Invalid' }];
  const meant = isMeant(spec, names);
  if (meant instanceof CelError) return failure(meant);
  if (!meant) return [];
  return (spec.validations ?? []).flatMap((v) => {
    const result = tried(v.expression ?? '', validations, names);
    if (result instanceof CelError) return failure(result);
    if (result === true) return [];
    return [{ policy, text: messageOf(v, messages, names), reason: v.reason ?? 'Invalid' }];
  });
}

/** Refusals of a request by policies that are bound with an action. */
export function policyDenials(a: Attributes, env: Environment, action: string): readonly Denial[] {
  const bindings: readonly PolicyBinding[] = env.list(BINDINGS, '');
  if (a.kind.group === 'admissionregistration.k8s.io') return [];
  return bindings.flatMap((binding) => {
    const { policyName = '', validationActions = [], matchResources } = binding.spec ?? {};
    const policy: Policy | undefined = env.get(POLICIES, '', policyName);
    if (!policy?.spec || !validationActions.includes(action)) return [];
    const about = isAbout(policy.spec?.matchConstraints, a, env) && isAbout(matchResources, a, env);
    return about ? refused(policy, a, env).map((d) => ({ ...d, binding })) : [];
  });
}
