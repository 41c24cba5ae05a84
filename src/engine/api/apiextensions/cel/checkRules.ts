import type { FieldError } from '../../meta/FieldError.ts';
import { invalid, required } from '../../meta/FieldError.ts';
import type { SchemaProps, ValidationRule } from '../schema/SchemaProps.ts';
import { typeText } from './CelType.ts';
import { compileCel } from './compileCel.ts';
import { ruleVariables } from './schemaType.ts';

/** Returns a rule as Go prints its struct. */
function goRule(r: ValidationRule): object {
  return {
    Rule: r.rule ?? '',
    Message: r.message ?? '',
    MessageExpression: r.messageExpression ?? '',
    Reason: r.reason ?? null,
    FieldPath: r.fieldPath ?? '',
    OptionalOldSelf: r.optionalOldSelf ?? null,
  };
}

/** Returns why an expression is invalid in a rule. Models: schema/cel compilation.go compileRule */
function mistakeOf(source: string, r: ValidationRule, s: SchemaProps, message: boolean) {
  const prefix = message ? 'messageExpression ' : '';
  const c = compileCel(source, ruleVariables(s, r.optionalOldSelf ?? false));
  if ('mistake' in c) return `${prefix}${c.mistake.replace(/^program /, message ? '' : '$&')}`;
  const type = typeText(c.type);
  if (message && type !== 'string') return 'messageExpression must evaluate to a string';
  if (!message && type !== 'bool') return 'cel expression must evaluate to a bool';
  return c.missing.length > 0 ? `not modelled: ${c.missing.join(', ')}` : undefined;
}

/** Validates the rules at one place of a schema. Models: cel.Compile with its callers */
export function checkRules(s: SchemaProps, path: string, out: FieldError[]): void {
  s['x-kubernetes-validations']?.forEach((r, i) => {
    const at = `${path}.x-kubernetes-validations[${i}]`;
    const { rule = '', messageExpression = '' } = r;
    if (rule.trim() === '') {
      out.push(required(`${at}.rule`, 'rule is not specified'));
      return;
    }
    const wrong = mistakeOf(rule, r, s, false);
    if (wrong !== undefined) {
      out.push(invalid(`${at}.rule`, goRule(r), wrong));
      return;
    }
    if (messageExpression.trim() === '') return;
    const messageMistake = mistakeOf(messageExpression, r, s, true);
    if (messageMistake !== undefined)
      out.push(invalid(`${at}.messageExpression`, goRule(r), messageMistake));
  });
}
