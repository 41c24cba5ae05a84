import type { CelValue } from './CelValue.ts';

interface At {
  /** Offset for error messages: of an operator, or of a call's parenthesis. */
  readonly at: number;
}

/** A loop over a list's elements or a map's keys; macros expand to it. */
export interface Fold extends At {
  readonly op: 'fold';
  readonly range: Cel;
  /** One name: the element or key. Two: index and element, or key and value. */
  readonly names: readonly string[];
  /** Name of the accumulator variable. */
  readonly accu: string;
  readonly init: Cel;
  readonly condition: Cel;
  readonly step: Cel;
  readonly result: Cel;
}

export interface Call extends At {
  readonly op: 'call';
  /** Operators are functions too: `_+_`, `_[_]`, `_?_:_`. */
  readonly name: string;
  /** The receiver of a method call. */
  readonly of: Cel | undefined;
  readonly args: readonly Cel[];
}

/** An expression as a tree. */
export type Cel =
  | ({ readonly op: 'value'; readonly value: CelValue } & At)
  | ({ readonly op: 'name'; readonly name: string } & At)
  | ({
      readonly op: 'select';
      readonly of: Cel;
      readonly name: string;
      readonly test: boolean;
    } & At)
  | ({ readonly op: 'list'; readonly items: readonly Item[] } & At)
  | ({
      readonly op: 'map';
      readonly entries: readonly Entry[];
      /** The type of `Object.spec{…}`: `Object`. It evaluates to a map of its fields. */
      readonly message?: string;
    } & At)
  | Call
  | Fold;

/** An element; an optional one is left out when it has no value. */
export interface Item {
  readonly value: Cel;
  readonly optional: boolean;
}

export interface Entry extends Item {
  readonly key: Cel;
}

/** Calls `visit` for an expression and all in it. */
export function eachCel(e: Cel, visit: (e: Cel) => void): void {
  visit(e);
  for (const x of below(e)) eachCel(x, visit);
}

function below(e: Cel): readonly Cel[] {
  switch (e.op) {
    case 'value':
    case 'name':
      return [];
    case 'select':
      return [e.of];
    case 'list':
      return e.items.map((i) => i.value);
    case 'map':
      return e.entries.flatMap((x) => [x.key, x.value]);
    case 'call':
      return e.of ? [e.of, ...e.args] : e.args;
    case 'fold':
      return [e.range, e.init, e.condition, e.step, e.result];
  }
}
