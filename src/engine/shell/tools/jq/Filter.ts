import type { Value } from './values.ts';

/** The target of `as`: a variable, or keys with a pattern for each. */
export type Pattern = string | readonly (readonly [key: Filter, pattern: Pattern])[];

/** A function of `def`. Its name ends with its arity: `map/1`. */
export interface Definition {
  readonly name: string;
  readonly params: readonly string[];
  readonly body: Filter;
}

/** A node of a jq program. */
export type Filter = Readonly<
  | { kind: 'identity' }
  | { kind: 'literal'; value: Value }
  | { kind: 'variable' | 'break'; name: string }
  | { kind: 'index'; target: Filter; key: Filter; optional?: true }
  | { kind: 'iterate'; target: Filter; optional?: true }
  | { kind: 'array'; body: Filter }
  | { kind: 'binary'; operator: string; left: Filter; right: Filter }
  | { kind: 'if'; test: Filter; yes: Filter; no: Filter }
  | { kind: 'try'; body: Filter; handler: Filter }
  | { kind: 'bind'; source: Filter; pattern: Pattern; body: Filter }
  /** `foreach`; without `extract` it is `reduce`. */
  | {
      kind: 'fold';
      source: Filter;
      pattern: Pattern;
      start: Filter;
      update: Filter;
      extract?: Filter;
    }
  | { kind: 'label'; name: string; body: Filter }
  | { kind: 'define'; definition: Definition; body: Filter }
  | { kind: 'call'; name: string; args: readonly Filter[] }
>;
