/** More objects are applied at once, also at Story pace. */
const TOLD_MAX = 10;

/** Returns whether an Apply of this many objects is not told hop by hop. */
export const isLargeApply = (objects: number): boolean => objects > TOLD_MAX;
