/** Labels of an object; absent is empty. */
export type Labels = Readonly<Record<string, string>>;

/** One requirement of a label, node or field selector. */
export interface Requirement {
  readonly key: string;
  readonly op: 'in' | 'notin' | 'exists' | '!' | '>' | '<';
  readonly values: readonly string[];
}

/** A requirement as objects write it. */
export interface Expression {
  readonly key?: string;
  readonly operator?: string;
  readonly values?: readonly string[];
}

/** An invalid selector, with upstream's message. */
export class SelectorError extends Error {}

const OPERATORS = new Map<string | undefined, Requirement['op']>([
  ['In', 'in'],
  ['NotIn', 'notin'],
  ['Exists', 'exists'],
  ['DoesNotExist', '!'],
  ['Gt', '>'],
  ['Lt', '<'],
]);

const INTEGER = /^[+-]?\d+$/;

/** Converts an expression. Nothing meets one with an unknown operator. */
export function requirementOf({ key = '', operator, values = [] }: Expression): Requirement {
  const op = OPERATORS.get(operator);
  return op ? { key, op, values } : { key, op: 'in', values: [] };
}

function isGreater(x: string | undefined, y: string | undefined): boolean {
  if (x === undefined || y === undefined) return false;
  return INTEGER.test(x) && INTEGER.test(y) && BigInt(x) > BigInt(y);
}

/**
 * Whether a label's (or field's) value meets a requirement.
 * Models: apimachinery pkg/labels Requirement.Matches
 */
export function meets(r: Requirement, v: string | undefined): boolean {
  switch (r.op) {
    case 'in':
      return v !== undefined && (r.values.length === 1 ? r.values[0] === v : r.values.includes(v));
    case 'notin':
      return v === undefined || !r.values.includes(v);
    case 'exists':
      return v !== undefined;
    case '!':
      return v === undefined;
    case '>':
      return isGreater(v, r.values[0]);
    case '<':
      return isGreater(r.values[0], v);
  }
}

/** Whether labels (or fields) meet all requirements. */
export function matches(requirements: readonly Requirement[], labels: Labels): boolean {
  for (let i = 0; i < requirements.length; i++) {
    const r = requirements[i]!;
    if (!meets(r, labels[r.key])) return false;
  }
  return true;
}
