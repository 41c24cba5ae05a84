import type {
  MatchResources,
  ResourceRule,
} from '../../api/admissionregistration/matchResources.ts';
import type { PolicySpec } from '../../api/admissionregistration/validatingadmissionpolicy/fields.ts';
import {
  compiledExpression,
  policyScope,
} from '../../api/admissionregistration/validatingadmissionpolicy/policyExpressions.ts';
import { CelError } from '../../api/apiextensions/cel/CelError.ts';
import { celOf } from '../../api/apiextensions/cel/celOf.ts';
import type { CelValue } from '../../api/apiextensions/cel/CelValue.ts';
import type { Variables } from '../../api/apiextensions/cel/checkCel.ts';
import type { CelNames } from '../../api/apiextensions/cel/evaluateCel.ts';
import { evaluateCel } from '../../api/apiextensions/cel/evaluateCel.ts';
import type { Access, Subject } from '../../api/apiextensions/cel/functions/authorization.ts';
import {
  authorizer,
  NOTHING,
  resourceCheck,
} from '../../api/apiextensions/cel/functions/authorization.ts';
import { isEmptySelector, selects } from '../../api/helpers/labelSelector.ts';
import { isTrusted } from '../authorize.ts';
import { decide } from '../rbac/RbacAuthorizer.ts';
import type { Environment } from '../Task.ts';
import type { Attributes } from './Attributes.ts';

function has(list: readonly string[] | undefined, value: string): boolean {
  return list !== undefined && (list.includes('*') || list.includes(value));
}

function isOf(r: ResourceRule, a: Attributes): boolean {
  const { group, version, resource, namespaced } = a.kind;
  // As upstream does, `pods/*` also matches Pods themselves.
  const matches = (pattern: string): boolean => {
    const [main = '', subresource = ''] = pattern.split('/');
    return has([main], resource) && has([subresource], a.subresource);
  };
  const scope = namespaced ? 'Namespaced' : 'Cluster';
  return (
    has(r.operations, a.operation) &&
    has(r.apiGroups, group) &&
    has(r.apiVersions, version) &&
    (r.resources ?? []).some(matches) &&
    (!r.resourceNames?.length || r.resourceNames.includes(a.name)) &&
    (r.scope === undefined || r.scope === '*' || r.scope === scope)
  );
}

/** Models: apiserver pkg/admission/plugin/policy/matching */
export function isAbout(
  m: MatchResources | undefined,
  a: Attributes,
  env: Pick<Environment, 'get'>,
): boolean {
  if (!m) return true;
  if (m.resourceRules?.length && !m.resourceRules.some((r) => isOf(r, a))) return false;
  if (m.excludeResourceRules?.some((r) => isOf(r, a))) return false;
  const object = a.object ?? a.old;
  const selected = [a.object, a.old].some(
    (o) => o?.metadata && selects(m.objectSelector, o.metadata.labels),
  );
  if (!isEmptySelector(m.objectSelector) && !selected) return false;
  if (isEmptySelector(m.namespaceSelector)) return true;
  const own = a.kind.kind === 'Namespace' ? object : env.get('namespaces', '', a.namespace);
  return own === undefined || selects(m.namespaceSelector, own.metadata?.labels);
}

function typeOf(a: Attributes): { readonly kind: object; readonly resource: object } {
  const { group, version, kind } = a.objectType ?? a.kind;
  return {
    kind: { group, version, kind },
    resource: { group: a.kind.group, version: a.kind.version, resource: a.kind.resource },
  };
}

/** Models: apiserver pkg/admission/plugin/cel CreateAdmissionRequest; what is empty is left out */
export function admissionRequest(a: Attributes): object {
  const [own, requested] = [typeOf(a), typeOf(a.requested ?? a)];
  return {
    ...own,
    subResource: a.subresource || undefined,
    requestKind: requested.kind,
    requestResource: requested.resource,
    requestSubResource: a.subresource || undefined,
    name: a.name || undefined,
    namespace: a.namespace || undefined,
    operation: a.operation,
    userInfo: a.user,
    dryRun: a.dryRun,
  };
}

/** The variables of a policy; each is evaluated on first use. */
class PolicyVariables extends Map<string, CelValue> {
  readonly #spec: PolicySpec;
  readonly #names: () => CelNames;

  constructor(spec: PolicySpec, names: () => CelNames) {
    super();
    this.#spec = spec;
    this.#names = names;
  }

  override has(name: string): boolean {
    return this.#spec.variables?.some((v) => v.name === name) ?? false;
  }

  override get(name: string): CelValue | undefined {
    const known = super.get(name);
    const i = this.#spec.variables?.findIndex((v) => v.name === name) ?? -1;
    if (known !== undefined || i < 0) return known;
    const { expression = '' } = this.#spec.variables![i]!;
    try {
      const value = asked(expression, policyScope(this.#spec).before[i]!, this.#names());
      this.set(name, value);
      return value;
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      const what = `composited variable ${JSON.stringify(name)} fails to evaluate`;
      throw new CelError(`${what}: ${error.message}`);
    }
  }
}

/** Returns the CEL variables for authorization checks of the requesting user and of others. */
function authorizerOf(a: Attributes, env: Environment): readonly (readonly [string, CelValue])[] {
  const decides = (user: Subject, access: Access) =>
    isTrusted(user) ? { allowed: true, reason: '' } : decide(user, access, env);
  const { group, resource } = a.kind;
  const { subresource, namespace, name } = a;
  const own = { ...NOTHING, group, resource, subresource, namespace, name };
  return [
    ['authorizer', authorizer(a.user, decides)],
    ['authorizer.requestResource', resourceCheck(a.user, decides, own)],
  ];
}

/** Returns the variables available to a policy's expressions. */
export function policyVariables(spec: PolicySpec, a: Attributes, env: Environment): CelNames {
  const names: CelNames = new Map([
    ['object', celOf(a.object)],
    ['oldObject', celOf(a.old)],
    ['request', celOf(admissionRequest(a))],
    ['namespaceObject', celOf(env.get('namespaces', '', a.namespace))],
    ['variables', new PolicyVariables(spec, () => names)],
    ...authorizerOf(a, env),
  ]);
  return names;
}

function asked(source: string, variables: Variables, names: CelNames): CelValue {
  return evaluateCel(compiledExpression(source, variables).tree, names);
}

/** Evaluates an expression; returns its value or its error. */
export function tried(source: string, variables: Variables, names: CelNames): CelValue | CelError {
  try {
    return asked(source, variables, names);
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    return new CelError(`expression '${source}' resulted in error: ${error.message}`);
  }
}

/** Evaluates a policy's match conditions. A false one wins over errors in the others. */
export function isMeant(spec: PolicySpec, names: CelNames): boolean | CelError {
  const { conditions } = policyScope(spec);
  const all = spec.matchConditions?.map((c) => tried(c.expression ?? '', conditions, names)) ?? [];
  if (all.includes(false)) return false;
  const errors = all.filter((v) => v instanceof CelError);
  const messages = [...new Set(errors.map(({ message }) => message))];
  return messages.length > 1 ? new CelError(`[${messages.join(', ')}]`) : (errors[0] ?? true);
}
