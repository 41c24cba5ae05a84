// Apply needs only this pattern, so it is apart from the catalog, which loads on demand.

/** Matches the refusal to change a field that is fixed at creation. */
export const IMMUTABLE =
  /is immutable|may not (be )?change|pod updates may not|cannot change roleRef|updates to .{1,300} (are forbidden|for fields other)/;

/** Returns whether a message is such a refusal. */
export const isImmutable = (message: string): boolean => IMMUTABLE.test(message);
