import * as v from 'valibot';

/** Returns the schema of a list whose length is in a range. */
export function between<S extends v.GenericSchema>(item: S, least: number, most: number) {
  const message = `count ${least}–${most}`;
  return v.pipe(v.array(item), v.minLength(least, message), v.maxLength(most, message));
}

/** Returns the schema of a whole number in a range. */
export function whole(least: number, most: number) {
  const isWithin = (n: number): boolean => Number.isInteger(n) && n >= least && n <= most;
  return v.pipe(v.number(), v.check(isWithin, `expected ${least} … ${most}`));
}
