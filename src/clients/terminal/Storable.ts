/** A part of the terminal's state that its host can store, and load again after a restart. */
export interface Storable<Saved> {
  /** Is called after the user has changed it. */
  onChange: (() => void) | undefined;
  /** Returns plain data. */
  save(): Saved;
  load(saved: Saved): void;
}
