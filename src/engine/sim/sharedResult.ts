import { sharing } from './sharing.ts';

/**
 * Memoizes the last call of a pure function, for work that the processes of all nodes do one after
 * the other. They then hold one result instead of equal copies.
 */
export function sharedResult<A extends readonly unknown[], R>(
  compute: (...args: A) => R,
): (...args: A) => R {
  let last: { readonly args: A; readonly result: R } | undefined;
  return (...args) => {
    const isKnown = last?.args.length === args.length && last.args.every((a, i) => a === args[i]);
    if (!last || !isKnown || !sharing.on) last = { args, result: compute(...args) };
    return last.result;
  };
}
