import { memoize } from '../../sim/memoize.ts';

/** Returns the name of a machine's kernel. The same string is found faster than an equal one. */
export const kernelName = memoize((machine) => `${machine}/kernel`);
