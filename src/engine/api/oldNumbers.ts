/** Returns whether a version is one of 1.35, the release that a cluster can be upgraded from. */
export function isOld(version: string): boolean {
  return version.startsWith('v1.35.');
}

/** The line that goes with such a version. */
export const OLD_NUMBERS =
  'hint: only the version numbers of 1.35 are older; every program behaves as in 1.36\n';
