import type { TypeOf } from '../../fields/Field.ts';
import { int64, list, obj, oneOf, str, struct, time } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';
import { MATCH_RESOURCES } from '../matchResources.ts';

/** Models: admissionregistration/v1 ParamKind */
export const PARAM_KIND = struct('v1.ParamKind', { apiVersion: str(), kind: str() });

const VALIDATION = struct('v1.Validation', {
  expression: str({ required: true }),
  message: str(),
  reason: str({ pointer: true, go: 'v1.StatusReason' }),
  messageExpression: str(),
});

const AUDIT = struct('v1.AuditAnnotation', {
  key: str({ required: true }),
  valueExpression: str({ required: true }),
});

/** Models: admissionregistration/v1 MatchCondition */
export const MATCH_CONDITION = struct('v1.MatchCondition', {
  name: str({ required: true }),
  expression: str({ required: true }),
});

/** Models: admissionregistration/v1 Variable */
export const VARIABLE = struct('v1.Variable', {
  name: str({ required: true }),
  expression: str({ required: true }),
});

const SPEC = struct('v1.ValidatingAdmissionPolicySpec', {
  paramKind: obj(() => PARAM_KIND, { pointer: true }),
  matchConstraints: obj(() => MATCH_RESOURCES, { pointer: true }),
  validations: list(
    obj(() => VALIDATION),
    { atomic: true },
  ),
  failurePolicy: oneOf(['Fail', 'Ignore'], { pointer: true, go: 'v1.FailurePolicyType' }),
  auditAnnotations: list(
    obj(() => AUDIT),
    { atomic: true },
  ),
  matchConditions: list(
    obj(() => MATCH_CONDITION),
    { mergeKey: 'name' },
  ),
  variables: list(
    obj(() => VARIABLE),
    { mergeKey: 'name' },
  ),
});

const WARNING = struct('v1.ExpressionWarning', {
  fieldRef: str({ required: true }),
  warning: str({ required: true }),
});

const TYPE_CHECKING = struct('v1.TypeChecking', {
  expressionWarnings: list(
    obj(() => WARNING),
    { atomic: true },
  ),
});

const STATUS_CONDITION = struct('v1.Condition', {
  type: str({ required: true }),
  status: str({ required: true }),
  observedGeneration: int64(),
  lastTransitionTime: time({ required: true }),
  reason: str({ required: true }),
  message: str({ required: true }),
});

const STATUS = struct('v1.ValidatingAdmissionPolicyStatus', {
  observedGeneration: int64(),
  typeChecking: obj(() => TYPE_CHECKING, { pointer: true }),
  conditions: list(
    obj(() => STATUS_CONDITION),
    { keys: ['type'] },
  ),
});

/** Models: admissionregistration/v1 ValidatingAdmissionPolicy */
export const POLICY_FIELDS = kindStruct('v1.ValidatingAdmissionPolicy', {
  spec: obj(() => SPEC, { always: true }),
  status: obj(() => STATUS, { always: true }),
});

export type Policy = TypeOf<typeof POLICY_FIELDS>;
export type PolicySpec = TypeOf<typeof SPEC>;
export type Validation = TypeOf<typeof VALIDATION>;
