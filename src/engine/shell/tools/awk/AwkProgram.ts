/** An expression that can be assigned to. */
export type Place = Readonly<
  | { kind: 'variable'; name: string }
  | { kind: 'field'; index: Expression }
  | { kind: 'element'; name: string; keys: readonly Expression[] }
>;

/** An expression of awk. Concatenation is the binary operator ''. */
export type Expression =
  | Place
  | Readonly<
      | { kind: 'literal'; value: string | number }
      | { kind: 'regex'; source: string }
      | { kind: 'group'; items: readonly Expression[] }
      | { kind: 'not'; operand: Expression }
      | { kind: 'binary'; operator: string; left: Expression; right: Expression }
      | { kind: 'choice'; test: Expression; yes: Expression; no: Expression }
      | { kind: 'in'; name: string; keys: readonly Expression[] }
      | { kind: 'assign'; place: Place; operator: string; value: Expression; postfix?: true }
      | { kind: 'call'; name: string; args: readonly Expression[] }
      | { kind: 'getline'; place: Place; file: Expression | undefined; command?: Expression }
    >;

/** A statement of awk. */
export type Statement = Readonly<
  | { kind: 'block'; body: readonly Statement[] }
  | { kind: 'expression' | 'system'; value: Expression }
  | {
      kind: 'print';
      formatted: boolean;
      args: readonly Expression[];
      redirect?: readonly [operator: string, target: Expression];
    }
  | { kind: 'if'; test: Expression; yes: Statement; no: Statement }
  | { kind: 'loop'; test: Expression; body: Statement; step: Statement; testsLast?: true }
  | { kind: 'each'; place: Place; name: string; body: Statement }
  | { kind: 'delete'; name: string; keys: readonly Expression[] | undefined }
  | { kind: 'break' | 'continue' | 'next' | 'exit' | 'return'; value: Expression | undefined }
>;

/** A parsed awk program. A rule with `last` has a range as its pattern. */
export interface AwkProgram {
  readonly begin: Statement[];
  readonly rules: { test: Expression; last: Expression | undefined; action: Statement }[];
  readonly end: Statement[];
  readonly functions: Map<string, { params: readonly string[]; body: Statement }>;
}

/** `$0` */
export const RECORD: Place = { kind: 'field', index: { kind: 'literal', value: 0 } };

/** Returns whether an expression can be assigned to. */
export function isPlace(e: Expression): e is Place {
  return e.kind === 'variable' || e.kind === 'field' || e.kind === 'element';
}
