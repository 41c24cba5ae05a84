/** Returns the sum of some numbers, or 0 for none. */
export const sumOf = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
