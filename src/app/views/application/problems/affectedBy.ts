import type { Finding } from '../../../../protocol/problems.ts';

/** Returns the keys of all drawn things that show a problem, with its own place first. */
export const affectedBy = ({ at, alsoAt = [] }: Finding): readonly string[] => [at, ...alsoAt];
