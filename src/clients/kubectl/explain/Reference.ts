import type { ScalarType } from '../../../engine/api/fields/Field.ts';

/** The API reference's descriptions of a struct. */
export interface StructReference {
  readonly text: string;
  /** Texts by field; '' where there is none. */
  readonly fields: Readonly<Record<string, string>>;
  readonly required: readonly string[];
}

/** The API reference's descriptions. */
export interface Reference {
  /** In the order of `EXPLAINED_STRUCTS`. */
  readonly structs: readonly StructReference[];
  readonly types: Readonly<Partial<Record<ScalarType, string>>>;
}
