/** The properties of a Link; fields of an override replace the defaults. */
export interface Link {
  /** One-way latency, µs. */
  readonly latencyUs: number;
  /** Further latency drawn from 0 … jitterUs for each message. */
  readonly jitterUs: number;
  /** Packets lost, in parts per million. */
  readonly lossPpm: number;
  /** A partition: nothing passes. */
  readonly cut: boolean;
}
