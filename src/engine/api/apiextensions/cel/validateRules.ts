import { equalJson, isMap } from '../../../go/json/jsonValue.ts';
import type { FieldError, FieldErrorType } from '../../meta/FieldError.ts';
import { duplicate, invalid } from '../../meta/FieldError.ts';
import type { SchemaProps, ValidationRule } from '../schema/SchemaProps.ts';
import { findField } from '../schema/findField.ts';
import { oldItem, propertyPath, propertySchema } from '../schema/walkSchema.ts';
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
};

/** Maximum size in bytes of an evaluated message. Models: MaxEvaluatedMessageExpressionSizeBytes */
const MESSAGE_MAX = 5 * 1024;

function failed({ v, path, schema }: Place, text: string, r: ValidationRule): FieldError {
  const reason = r.reason ?? '';
  const own = REASONS[reason];
  const below = findField(r.fieldPath ?? '', schema);
  const field =
    [path, typeof below === 'string' ? '' : below.path].filter(Boolean).join('.') || '<nil>';
  if (reason === 'FieldValueDuplicate') {
    return { ...duplicate(field, v), ...(typeof v === 'object' && { message: 'Duplicate value' }) };
  }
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
  readonly isUnchanged: boolean;
}

/** The errors of rules. Those about values that an update leaves unchanged are only warnings. */
interface RuleErrors {
  readonly errors: FieldError[];
  readonly warnings: FieldError[];
}

function checkRule(r: ValidationRule, p: Place, out: RuleErrors): void {
  const { schema, path, self, before } = p;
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
      const isSpared = p.isUnchanged && !c.names.has('oldSelf');
      (isSpared ? out.warnings : out.errors).push(failed(p, messageOf(r, schema, names), r));
    }
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    out.errors.push(invalid(path || '<nil>', schema.type ?? '', errorText(r, error)));
  }
}

interface Walk {
  readonly path: string;
  /** Whether a value around this one is unchanged. */
  readonly isUnchanged: boolean;
  readonly out: RuleErrors;
}

function walk(v: unknown, old: unknown, s: SchemaProps, { path, out, ...around }: Walk): void {
  if (v === null || v === undefined) return;
  const isUnchanged = around.isUnchanged || (old !== undefined && equalJson(v, old));
  const rules = s['x-kubernetes-validations'] ?? [];
  if (rules.length > 0) {
    const before = old === null || old === undefined ? undefined : celBySchema(old, s);
    const place = { v, schema: s, path, self: celBySchema(v, s), before, isUnchanged };
    for (const r of rules) checkRule(r, place, out);
  }
  const { items } = s;
  if (Array.isArray(v) && items) {
    v.forEach((x, i) =>
      walk(x, oldItem(x, old, s), items, { path: `${path}[${i}]`, isUnchanged, out }),
    );
  } else if (isMap(v)) {
    for (const [k, x] of Object.entries(v)) {
      const below = propertySchema(s, k);
      const was = isMap(old) ? old[k] : undefined;
      if (below) walk(x, was, below, { path: propertyPath(s, path, k), isUnchanged, out });
    }
  }
}

/**
 * Checks a value by the rules of its schema, from the outside in. Rules that compare with the old
 * value are for changes only. Models: apiextensions-apiserver pkg/apiserver/schema/cel Validator
 */
export function validateRules(v: unknown, old: unknown, s: SchemaProps, path = ''): RuleErrors {
  const out: RuleErrors = { errors: [], warnings: [] };
  walk(v, old, s, { path, isUnchanged: false, out });
  return out;
}
