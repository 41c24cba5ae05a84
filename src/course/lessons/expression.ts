import { celOf } from '../../engine/api/apiextensions/cel/celOf.ts';
import { DYN } from '../../engine/api/apiextensions/cel/CelType.ts';
import { compileCel } from '../../engine/api/apiextensions/cel/compileCel.ts';
import { evaluateCel } from '../../engine/api/apiextensions/cel/evaluateCel.ts';

const NAMES = ['object', 'items', 'output', 'ok', 'vars', 'leaders', 'off', 'proxyModes'] as const;
const VARIABLES = new Map(NAMES.map((name) => [name, DYN]));

/** Compiles a CEL expression of a lesson. Throws the compiler's message. */
export function compileExpression(source: string) {
  const compiled = compileCel(source, VARIABLES);
  if ('mistake' in compiled) throw new Error(compiled.mistake);
  if (compiled.missing.length > 0) throw new Error(`not modelled: ${compiled.missing.join(', ')}`);
  return compiled.tree;
}

/** Returns the value of an expression as text. Throws where CEL fails, as on a missing field. */
export function evaluateExpression(
  source: string,
  values: Readonly<Record<(typeof NAMES)[number], unknown>>,
): string {
  const names = new Map(NAMES.map((name) => [name, celOf(values[name])]));
  const value = evaluateCel(compileExpression(source), names);
  if (typeof value === 'object') throw new Error('the result is no string, number or bool');
  return String(value);
}
