import type { Named } from '../../../../protocol/effects.ts';
import type { Translate } from '../../kit/translate.ts';
import type { ValueChange } from '../change.ts';

export type Say = Translate<'ruleMarks'>;

/** A part of a meter's row. */
export interface Cell {
  /** In em. */
  readonly width: number;
  readonly text: string;
  /** The number of its workload's color; 0 for none. */
  readonly hue: number;
  /** `asked` was not granted, `over` is an excess or a shortfall, and `usage` and `idle` form a thin bar. */
  readonly look: 'taken' | 'asked' | 'over' | 'free' | 'usage' | 'idle';
}

/** The cells on both sides of a meter's wall. */
export interface MeterRow {
  readonly label?: string;
  readonly before: readonly Cell[];
  readonly after: readonly Cell[];
  /** Follows the cells. */
  readonly lack?: string;
}

/** Amounts against a wall. Its flag points to the allowed side. */
export interface Meter {
  readonly is: 'meter';
  readonly flag: string;
  readonly allows: 'less' | 'more';
  readonly rows: readonly MeterRow[];
  /** The texts below the cells, before and after the wall. */
  readonly total?: string;
  readonly lack?: string;
}

/** A line of a pair: what a rule demands, or what it has found. */
export interface PairRow {
  readonly label: string;
  readonly value: string;
  readonly isRule?: boolean;
  /** The value differs from the rule from this character on. */
  readonly differsFrom?: number | undefined;
  /** Words that follow the value. */
  readonly after?: string;
  /** The value that it had before. */
  readonly was?: string;
}

/** A rule above a fact. */
export interface Pair {
  readonly is: 'pair';
  /** The field that both are about. */
  readonly field?: string;
  readonly rows: readonly PairRow[];
  readonly more?: string | undefined;
}

/** An object that was refused, and so does not exist. */
export interface Absent extends Named {
  readonly count: number;
}

/** A rule as every picture draws it. */
export interface DrawnRule {
  /** A decision has the id of the standing rule that made it. */
  readonly id: string;
  /** The key of the object on whose edge it lies. */
  readonly place: string;
  readonly title: string;
  /** The line of its quiet tab. Without one, it is drawn only while it is open. */
  readonly brief?: string | undefined;
  /** Follows the line of its tab. */
  readonly change?: ValueChange | undefined;
  /** Only `refused` is a failure; a `mismatch` is harmless. */
  readonly verdict?: 'refused' | 'warned' | 'mismatch' | 'match' | undefined;
  readonly body?: Meter | Pair | { readonly is: 'message'; readonly text: string };
  readonly absent?: Absent | undefined;
  /** Its accessible name. */
  readonly spoken: string;
}
