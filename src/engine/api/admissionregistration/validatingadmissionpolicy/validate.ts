import type { FieldError } from '../../meta/FieldError.ts';
import { invalid, notSupported, required } from '../../meta/FieldError.ts';
import { checkMatch } from '../matchResources.ts';
import type { Policy, PolicySpec, Validation } from './fields.ts';
import type { PolicyScope } from './policyExpressions.ts';
import { expressionError, policyScope } from './policyExpressions.ts';

const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge', 'Unauthorized'];

function put(out: FieldError[], e: FieldError | undefined): void {
  if (e) out.push(e);
}

/** Valid identifiers in expressions. Models: isCELIdentifier */
const IDENTIFIER =
  /^(?!(?:true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$)[_a-zA-Z][_a-zA-Z0-9]*$/;

function checkValidation(v: Validation, scope: PolicyScope, path: string, out: FieldError[]): void {
  const { expression = '', messageExpression = '', message = '', reason } = v;
  const at = `${path}.expression`;
  if (expression.trim() === '') out.push(required(at, 'expression is not specified'));
  else put(out, expressionError(at, expression, scope.validations, 'bool'));
  if (messageExpression.trim() !== '') {
    const where = `${path}.messageExpression`;
    put(out, expressionError(where, messageExpression, scope.messages, 'string'));
  }
  if (/[\r\n]/.test(message.trim())) {
    out.push(invalid(`${path}.message`, message, 'must not contain line breaks'));
  }
  if (reason !== undefined && !REASONS.includes(reason)) {
    out.push(notSupported(`${path}.reason`, reason, REASONS));
  }
}

/** Checks the `matchConditions` of a policy or webhook at a path. */
export function checkConditions(
  s: Pick<PolicySpec, 'matchConditions'>,
  path: string,
  out: FieldError[],
): void {
  const scope = policyScope(s);
  s.matchConditions?.forEach(({ name = '', expression = '' }, i) => {
    const at = `${path}.matchConditions[${i}]`;
    if (name === '') out.push(required(`${at}.name`));
    if (expression.trim() === '') out.push(required(`${at}.expression`));
    else put(out, expressionError(`${at}.expression`, expression, scope.conditions, 'bool'));
  });
}

function checkVariables(s: PolicySpec, scope: PolicyScope, out: FieldError[]): void {
  s.variables?.forEach(({ name = '', expression = '' }, i) => {
    const at = `spec.variables[${i}]`;
    if (name.trim() === '') out.push(required(`${at}.name`, 'name is not specified'));
    else if (!IDENTIFIER.test(name)) {
      out.push(invalid(`${at}.name`, name, 'must be a valid CEL identifier'));
    }
    if (expression.trim() === '') {
      out.push(required(`${at}.expression`, 'expression is not specified'));
    } else put(out, expressionError(`${at}.expression`, expression, scope.before[i]!));
  });
}

/** Rejects policy features that are not modelled, by name. */
function checkModelled(s: PolicySpec, out: FieldError[]): void {
  if (s.paramKind) out.push(invalid('spec.paramKind', s.paramKind, 'not modelled: parameters'));
}

/** Checks the fields that validating and mutating policies share. */
export function checkPolicyBase(s: PolicySpec, out: FieldError[]): void {
  const { failurePolicy: failure = '', matchConstraints: match } = s;
  const known = ['Fail', 'Ignore'];
  if (!known.includes(failure)) out.push(notSupported('spec.failurePolicy', failure, known));
  if (match) {
    checkMatch(match, 'spec.matchConstraints', out);
    if (!match.resourceRules?.length) out.push(required('spec.matchConstraints.resourceRules'));
  } else out.push(required('spec.matchConstraints'));
  const scope = policyScope(s);
  checkModelled(s, out);
  checkConditions(s, 'spec', out);
  checkVariables(s, scope, out);
}

/** Models: pkg/apis/admissionregistration/validation ValidateValidatingAdmissionPolicy */
export function validatePolicy(o: Policy): readonly FieldError[] {
  const out: FieldError[] = [];
  const s = o.spec ?? {};
  const scope = policyScope(s);
  checkPolicyBase(s, out);
  if (!s.validations?.length && !s.auditAnnotations?.length) {
    const text = 'validations or auditAnnotations must contain at least one item';
    out.push(required('spec.validations', text), required('spec.auditAnnotations', text));
  }
  s.validations?.forEach((v, i) => checkValidation(v, scope, `spec.validations[${i}]`, out));
  return out;
}
