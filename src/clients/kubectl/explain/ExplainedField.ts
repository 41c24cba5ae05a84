/** A kind or one of its fields, as `explain` describes it. */
export interface ExplainedField {
  /** `string`, `[]Container`, `map[string]Quantity`. */
  readonly type: string;
  readonly text: string;
  /** The description of its type, or of the items of a list. */
  readonly typeText: string;
  readonly values: readonly string[];
  readonly isRequired: boolean;
  /** The fields inside of it. `of` identifies their struct, which may contain itself. */
  readonly inner?: {
    readonly of: object;
    readonly fields: () => ReadonlyMap<string, ExplainedField>;
  };
}
