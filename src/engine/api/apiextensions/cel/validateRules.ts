import { isMap } from '../../../../go/json/jsonValue.ts';
import type { FieldError, FieldErrorType } from '../../meta/FieldError.ts';
import { invalid } from '../../meta/FieldError.ts';
import type { SchemaProps, ValidationRule } from '../schema/SchemaProps.ts';
import { propertySchema } from '../schema/walkSchema.ts';
import { CelError } from './CelError.ts';
import type { CelValue } from './CelValue.ts';
import { CelOptional } from './CelValue.ts';
import { celBySchema } from './celOf.ts';
import type { Compiled } from './compileCel.ts';
import { compileCel } from './compileCel.ts';
import type { CelNames } from './evaluateCel.ts';
import { evaluateCel } from './evaluateCel.ts';
import { ruleVariables } from './schemaType.ts';

const REASONS: Readonly<Record<string, string>> = {
  FieldValueRequired: 'Required value',
  FieldValueForbidden: 'Forbidden',
  FieldValueDuplicate: 'Duplicate value',
};

/** Maximum size in bytes of an evaluated message. Models: MaxEvaluatedMessageExpressionSizeBytes */
const MESSAGE_MAX = 5 * 1024;

function failed(v: unknown, path: string, text: string, r: ValidationRule): FieldError {
  const reason = r.reason ?? '';
  const own = REASONS[reason];
  const field = `${path}${r.fieldPath ?? ''}`.replace(/^\./, '') || '<nil>';
  if (own) return { type: reason as FieldErrorType, field, message: `${own}: ${text}` };
  if (typeof v !== 'object') return invalid(field, v, text);
  return { type: 'FieldValueInvalid', field, message: `Invalid value: ${text}` };
}

/** Compiles a rule's expression; undefined when an invalid definition was stored. */
function compiled(source: string, r: ValidationRule, s: SchemaProps): Compiled | undefined {
  const c = compileCel(source, ruleVariables(s, r.optionalOldSelf ?? false));
  return 'mistake' in c || c.missing.length > 0 ? undefined : c;
}

/** Returns an expression's result if it is valid as a message. */
export function messageIn(v: CelValue): string | undefined {
  const text = typeof v === 'string' ? v.trim() : '';
  return text === '' || text.length > MESSAGE_MAX || text.includes('\n') ? undefined : text;
}

/** Returns a failed rule's message: from `messageExpression`, `message`, or the rule's text. */
function messageOf(r: ValidationRule, s: SchemaProps, names: CelNames): string {
  const own = r.messageExpression ? compiled(r.messageExpression, r, s) : undefined;
  if (own) {
    try {
      const text = messageIn(evaluateCel(own.tree, names));
      if (text !== undefined) return text;
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
    }
  }
  return r.message?.trim() || `failed rule: ${r.rule?.trim()}`;
}

/** Returns the message for a rule whose evaluation failed. Models: Validator validateExpressions */
function errorText(r: ValidationRule, { message }: CelError): string {
  const rule = r.message?.trim() || r.rule?.trim();
  if (message.startsWith('no such overload')) {
    const what = 'call arguments did not match a supported operator, function or macro signature';
    return `'${message}': ${what} for rule: ${rule}`;
  }
  if (message.startsWith('operation cancelled')) {
    const what = 'no further validation rules will be run due to call cost exceeds limit';
    return `'${message}': ${what} for rule: ${rule}`;
  }
  return `${message} evaluating rule: ${rule}`;
}

/** A value and its previous value; `self` and `before` are their CEL forms. */
interface Place {
  readonly v: unknown;
  readonly schema: SchemaProps;
  readonly path: string;
  readonly self: CelValue;
  readonly before: CelValue | undefined;
}

function checkRule(r: ValidationRule, p: Place, out: FieldError[]): void {
  const { v, schema, path, self, before } = p;
  const c = compiled(r.rule ?? '', r, schema);
  if (!c) return;
  const optional = r.optionalOldSelf ?? false;
  if (c.names.has('oldSelf') && before === undefined && !optional) return;
  const oldSelf = optional ? new CelOptional(before) : (before ?? null);
  const names = new Map([
    ['self', self],
    ['oldSelf', oldSelf],
  ]);
  try {
    if (evaluateCel(c.tree, names) !== true) {
      out.push(failed(v, path, messageOf(r, schema, names), r));
    }
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    out.push(invalid(path || '<nil>', schema.type ?? '', errorText(r, error)));
  }
}

/** Returns the element of the old list with the same keys. */
function oldItem(v: unknown, old: unknown, s: SchemaProps): unknown {
  const keys = s['x-kubernetes-list-type'] === 'map' ? s['x-kubernetes-list-map-keys'] : undefined;
  if (!keys || !isMap(v) || !Array.isArray(old)) return undefined;
  return old.find((o) => isMap(o) && keys.every((k) => o[k] === v[k])) as unknown;
}

/**
 * Checks a value by the rules of its schema, from the outside in. Rules that compare with the old
 * value are for changes only. Models: apiextensions-apiserver pkg/apiserver/schema/cel Validator
 */
export function validateRules(
  v: unknown,
  old: unknown,
  s: SchemaProps,
  { path, out }: { readonly path: string; readonly out: FieldError[] },
): void {
  if (v === null || v === undefined) return;
  const rules = s['x-kubernetes-validations'] ?? [];
  if (rules.length > 0) {
    const before = old === null || old === undefined ? undefined : celBySchema(old, s);
    const place = { v, schema: s, path, self: celBySchema(v, s), before };
    for (const r of rules) checkRule(r, place, out);
  }
  const { items } = s;
  if (Array.isArray(v) && items) {
    v.forEach((x, i) =>
      validateRules(x, oldItem(x, old, s), items, { path: `${path}[${i}]`, out }),
    );
  } else if (isMap(v)) {
    for (const [k, x] of Object.entries(v)) {
      const below = propertySchema(s, k);
      const was = isMap(old) ? old[k] : undefined;
      if (below) validateRules(x, was, below, { path: path === '' ? k : `${path}.${k}`, out });
    }
  }
}
