import type { CelType } from '../../apiextensions/cel/CelType.ts';
import {
  DYN,
  listType,
  mapType,
  objectType,
  readType,
  STRING,
} from '../../apiextensions/cel/CelType.ts';
import type { Variables } from '../../apiextensions/cel/checkCel.ts';
import type { Compiled } from '../../apiextensions/cel/compileCel.ts';
import { compileCel, resultMistake } from '../../apiextensions/cel/compileCel.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid } from '../../meta/FieldError.ts';
import type { PolicySpec } from './fields.ts';

/** Returns a type with fields: `group string, version string`. */
function object(name: string, fields: string, more: Readonly<Record<string, CelType>> = {}) {
  const own = fields.split(', ').map((f): readonly [string, CelType] => {
    const [field = '', type = ''] = f.split(' ');
    return [field, readType(type)];
  });
  return objectType(`kubernetes.${name}`, new Map([...own, ...Object.entries(more)]));
}

const TEXTS = mapType(STRING, STRING);
const KIND = object('GroupVersionKind', 'group string, version string, kind string');
const RESOURCE = object('GroupVersionResource', 'group string, version string, resource string');
const USER = object('UserInfo', 'username string, uid string, groups list(string)', {
  extra: mapType(STRING, listType(STRING)),
});

/** Models: apiserver pkg/admission/plugin/cel BuildRequestType */
const REQUEST = object(
  'AdmissionRequest',
  'subResource string, requestSubResource string, name string, namespace string, operation string, dryRun bool, options dyn',
  { kind: KIND, resource: RESOURCE, requestKind: KIND, requestResource: RESOURCE, userInfo: USER },
);

const CONDITION = object(
  'NamespaceCondition',
  'status string, type string, lastTransitionTime timestamp, message string, reason string',
);

/** Models: apiserver pkg/admission/plugin/cel BuildNamespaceType */
const NAMESPACE = object('Namespace', 'spec dyn', {
  metadata: object(
    'NamespaceMetadata',
    'name string, generateName string, namespace string, UID string, creationTimestamp timestamp, deletionGracePeriodSeconds int, deletionTimestamp timestamp, generation int, resourceVersion string, finalizers list(string)',
    { labels: TEXTS, annotations: TEXTS },
  ),
  spec: object('NamespaceSpec', 'finalizers list(string)'),
  status: object('NamespaceStatus', 'phase string', { conditions: listType(CONDITION) }),
});

const BASE: readonly (readonly [string, CelType])[] = [
  ['object', DYN],
  ['oldObject', DYN],
  ['request', REQUEST],
  ['namespaceObject', NAMESPACE],
];

const AUTHORIZER: readonly (readonly [string, CelType])[] = [
  ['authorizer', readType('kubernetes.authorization.Authorizer')],
  ['authorizer.requestResource', readType('kubernetes.authorization.ResourceCheck')],
];

/** The types that a mutating policy can construct: `Object.spec{replicas: 1}`. */
const MESSAGES: readonly (readonly [string, CelType])[] = [
  ['Object{}', DYN],
  ['JSONPatch{}', DYN],
];
const MATCHING: Variables = new Map([...BASE, ...AUTHORIZER]);

/** The variables available to a policy's expressions, by field. */
export interface PolicyScope {
  readonly conditions: Variables;
  readonly validations: Variables;
  readonly messages: Variables;
  /** The variables available to each entry of `spec.variables`, in order. */
  readonly before: readonly Variables[];
}

const known = new WeakMap<PolicySpec, PolicyScope>();

/** Builds the scopes; each variable can reference those before it. */
function scopeOf(s: PolicySpec): PolicyScope {
  const fields = new Map<string, CelType>();
  const before: Variables[] = [];
  const params = s.paramKind ? [['params', DYN] as const] : [];
  const composed = (more: readonly (readonly [string, CelType])[]): Variables => {
    const all = new Map([...BASE, ...params, ...more, ...('mutations' in s ? MESSAGES : [])]);
    const own = objectType('kubernetes.variables', new Map(fields));
    return s.variables?.length ? all.set('variables', own) : all;
  };
  for (const v of s.variables ?? []) {
    const names = composed(AUTHORIZER);
    before.push(names);
    const c = compileCel(v.expression ?? '', names);
    fields.set(v.name ?? '', 'type' in c ? c.type : DYN);
  }
  return {
    conditions: params.length > 0 ? new Map([...MATCHING, ...params]) : MATCHING,
    validations: composed(AUTHORIZER),
    messages: composed([]),
    before,
  };
}

/** Returns the scope of a policy's expressions. */
export function policyScope(s: PolicySpec): PolicyScope {
  let scope = known.get(s);
  if (!scope) known.set(s, (scope = scopeOf(s)));
  return scope;
}

/**
 * Returns the error of an expression at a path. `type` is its required result type, if any.
 * Models: pkg/apis/admissionregistration/validation convertCELErrorToValidationError
 */
export function expressionError(
  path: string,
  source: string,
  names: Variables,
  type?: 'bool' | 'string',
): FieldError | undefined {
  const c = compileCel(source, names);
  if (!('mistake' in c)) {
    const wrong = type === undefined ? undefined : resultMistake(c, type);
    if (wrong !== undefined) return invalid(path, source, wrong);
    if (c.missing.length === 0) return undefined;
    return invalid(path, source, `not modelled: ${c.missing.join(', ')}`);
  }
  if (!c.mistake.startsWith('program')) return invalid(path, source, c.mistake);
  return { type: 'InternalError', field: path, message: `Internal error: ${c.mistake}` };
}

/** Returns an expression of a stored policy, which was checked when it was written. */
export function compiledExpression(source: string, names: Variables): Compiled {
  const c = compileCel(source, names);
  if ('mistake' in c) throw new Error(`a stored expression is wrong: ${c.mistake}`);
  return c;
}
