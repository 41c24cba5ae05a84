/**
 * A rule's explanation: the id of a page text (`rules.json` of each language) and its parameters.
 */
export interface Explanation {
  readonly id: string;
  readonly params: Readonly<Record<string, string | number>>;
}

/** Creates an explanation. */
export function explained(
  id: string,
  params: Readonly<Record<string, string | number>> = {},
): Explanation {
  return { id, params };
}
