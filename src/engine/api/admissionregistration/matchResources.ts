import type { TypeOf } from '../fields/Field.ts';
import { list, obj, oneOf, str, struct } from '../fields/Field.ts';
import type { FieldError } from '../meta/FieldError.ts';
import { notSupported, required } from '../meta/FieldError.ts';
import { LABEL_SELECTOR } from '../meta/ObjectMeta.ts';
import { mapList, setPointers } from '../meta/setDefaults.ts';
import { checkSelector } from '../meta/validateSelector.ts';

const RULE = struct('v1.NamedRuleWithOperations', {
  resourceNames: list(str(), { atomic: true }),
  operations: list(str({ go: 'v1.OperationType' }), { atomic: true }),
  apiGroups: list(str(), { atomic: true }),
  apiVersions: list(str(), { atomic: true }),
  resources: list(str(), { atomic: true }),
  scope: str({ pointer: true, go: 'v1.ScopeType' }),
});

/**
 * Selects the requests that a policy applies to.
 * Models: admissionregistration/v1 MatchResources
 */
export const MATCH_RESOURCES = struct('v1.MatchResources', {
  namespaceSelector: obj(() => LABEL_SELECTOR, { pointer: true }),
  objectSelector: obj(() => LABEL_SELECTOR, { pointer: true }),
  resourceRules: list(
    obj(() => RULE),
    { atomic: true },
  ),
  excludeResourceRules: list(
    obj(() => RULE),
    { atomic: true },
  ),
  matchPolicy: oneOf(['Equivalent', 'Exact'], { pointer: true, go: 'v1.MatchPolicyType' }),
});

export type MatchResources = TypeOf<typeof MATCH_RESOURCES>;
export type ResourceRule = TypeOf<typeof RULE>;

const DEFAULTS = { matchPolicy: 'Equivalent', namespaceSelector: {}, objectSelector: {} } as const;

/** Models: SetDefaults_Rule */
export function withScope(r: ResourceRule): ResourceRule {
  return setPointers(r, { scope: '*' });
}

/** Models: SetDefaults_MatchResources, SetDefaults_Rule */
export function defaultMatch(m: MatchResources): MatchResources {
  const whole = setPointers(m, DEFAULTS);
  return mapList(mapList(whole, 'resourceRules', withScope), 'excludeResourceRules', withScope);
}

const OPERATIONS = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'];

/** Models: validateRuleWithOperations */
export function checkRule(r: ResourceRule, path: string, out: FieldError[]): void {
  if (!r.operations?.length) out.push(required(`${path}.operations`));
  r.operations?.forEach((o, i) => {
    if (!OPERATIONS.includes(o)) {
      out.push(notSupported(`${path}.operations[${i}]`, o, OPERATIONS));
    }
  });
  for (const k of ['apiGroups', 'apiVersions', 'resources'] as const) {
    if (!r[k]?.length) out.push(required(`${path}.${k}`));
  }
}

/** Models: validateMatchResources */
export function checkMatch(m: MatchResources, path: string, out: FieldError[]): void {
  checkSelector(m.namespaceSelector, `${path}.namespaceSelector`, out);
  checkSelector(m.objectSelector, `${path}.objectSelector`, out);
  m.resourceRules?.forEach((r, i) => checkRule(r, `${path}.resourceRules[${i}]`, out));
  m.excludeResourceRules?.forEach((r, i) =>
    checkRule(r, `${path}.excludeResourceRules[${i}]`, out),
  );
}
