/** The actor's handler to call when a client program ends, with its data. */
export interface Then {
  readonly actor: number;
  readonly what: string;
  readonly data: unknown;
}
